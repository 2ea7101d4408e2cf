import { type CommandDefinition, defineCommand } from '@synod/trace/internal';

export const addDisagreement: CommandDefinition = defineCommand(
  `
Show why quorums must intersect: remove that assumption from Paxos, and print the shortest counterexample in which two different values are chosen.
--no-tlc  skip the cross-check with TLC, which requires Java
npm run selfcheck -- disagreement --no-tlc`,
  async ({ project }, options: { tlc: boolean }) =>
    (await import('./handler.js')).disagreementCommand(await project(), options),
);
