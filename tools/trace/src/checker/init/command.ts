import type { Command } from 'commander';
import { applyHelpText, type CommandRunner } from '../../terminal/define-command.js';

const help = `
Writes a small example into your repository: a specification, a program, a test and a CI workflow. All of it is green at first, and red when you break the program as the printed text suggests.
[folder]  where the files go; existing files are never overwritten
synod init
synod init checks/tickets`;

export function addInit(init: Command, run: CommandRunner): void {
  applyHelpText(init, help).action((folder: string) =>
    run(async () => (await import('./handler.js')).initCommand(folder)),
  );
  init.registeredArguments[0]?.default('synod');
}
