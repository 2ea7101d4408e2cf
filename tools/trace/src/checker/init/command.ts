import type { Command } from 'commander';
import { applyHelpText, type CommandRunner } from '../../terminal/define-command.js';

const help = `
Create a small example in your repository: a specification, a program, a test and a CI workflow. The checks pass at first, and the output explains how to add a bug that makes them fail.
[dir]  target directory; existing files are never overwritten
synod init
synod init checks/tickets`;

export function addInit(init: Command, run: CommandRunner): void {
  applyHelpText(init, help).action((directory: string) =>
    run(async () => (await import('./handler.js')).initCommand(directory)),
  );
  init.registeredArguments[0]?.default('synod');
}
