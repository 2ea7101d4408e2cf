import { type CommandDefinition, defineCommand } from '../../terminal/define-command.js';

export const addDisagreement: CommandDefinition = defineCommand(
  `
Paxos is safe because any two of its quorums (majorities) share a node. This command takes that assumption away, and shows the shortest way to two different decisions.
--no-tlc  do not let TLC find the same (it needs Java)
synod disagreement --no-tlc`,
  async ({ project }, options: { tlc: boolean }) =>
    (await import('./handler.js')).disagreementCommand(await project(), options),
);
