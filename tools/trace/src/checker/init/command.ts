import type { Command } from 'commander';
import { applyHelpText, type CommandRunner } from '../../terminal/define-command.js';

const help = `
Create a small example in your repository: a specification, a program, a test and a CI workflow. The checks pass at first, and the output explains how to add a bug that makes them fail.
[dir]  target directory; existing files are never overwritten
--paxos  write a sample trace and a workflow for checking your own Paxos instead
--raft  write a sample trace and a workflow for checking your own Raft library instead
synod init
synod init checks/tickets
synod init --paxos`;

export function addInit(init: Command, run: CommandRunner): void {
  applyHelpText(init, help).action((directory: string, options: { paxos?: true; raft?: true }) =>
    run(async () => {
      const template =
        (options.paxos && (await import('./paxos.js')).paxos) ??
        (options.raft && (await import('./raft.js')).raft);
      return (await import('./handler.js')).initCommand(directory, process.cwd(), template);
    }),
  );
  init.options.find((option) => option.long === '--paxos')?.conflicts('raft');
  init.registeredArguments[0]?.default('synod');
}
