import type { Command } from 'commander';
import { applyHelpText, type CommandRunner } from '../../terminal/define-command.js';

const help = `
Create a small example in your repository: a specification, a program, a test and a CI workflow. The checks pass at first, and the output explains how to add a bug that makes them fail.
[dir]  target directory; existing files are never overwritten
--raft  write a sample trace and a workflow for checking your own Raft library instead
synod init
synod init checks/tickets
synod init --raft`;

export function addInit(init: Command, run: CommandRunner): void {
  applyHelpText(init, help).action((directory: string, options: { raft?: true }) =>
    run(async () => {
      const template = options.raft ? (await import('./raft.js')).raft : undefined;
      return (await import('./handler.js')).initCommand(directory, process.cwd(), template);
    }),
  );
  init.registeredArguments[0]?.default('synod');
}
