import type { Command } from 'commander';
import { commandLine } from './command-line.js';
import { applyHelpText, type CommandRunner } from './terminal/define-command.js';

const shells = ['bash', 'zsh', 'fish', 'powershell'];

const completionHelp = `
Prints a script with which your shell completes the names of commands and options when you press Tab. Run it at the start of the shell. It completes synod, but not npx synod: in a project, add node_modules/.bin to the PATH first. For bash, the package bash-completion must be installed.
source <(synod completion bash)
synod completion fish | source`;

export function addCompletion(completion: Command, run: CommandRunner): void {
  applyHelpText(completion, completionHelp)
    .addArgument(completion.createArgument('<shell>', 'the shell that you use').choices(shells))
    .action((shell: string) =>
      run(async () => {
        const { script } = await import('@bomb.sh/tab');
        const lines = linesOf(() => script(shell, 'synod', thisProgram()));
        // The package makes constants of its variables. A shell that reads its start file again could not set them.
        console.log(lines.join('\n').replace(/^readonly /gm, ''));
        // The package has bash offer nothing where the program offers nothing. Files are what is meant there.
        if (shell === 'bash') console.log('complete -o default -F __synod_complete synod');
        return 0;
      }),
    );
}

/** `synod complete -- WORDS…`, which the script calls at each Tab. */
export function addComplete(complete: Command, run: CommandRunner): void {
  complete.argument('[words...]').action((words: string[]) =>
    run(async () => {
      const { default: tab } = await import('@bomb.sh/tab/commander');
      const { withAllOptions } = await import('./program.js');
      // The package adds two commands of the names of these.
      const program = withAllOptions(commandLine(() => {}, true, false));
      for (const command of program.commands) command.description(command.summary());
      const offered = linesOf(() => tab(program, { completionCommandName: 'completion' }).parse(words));
      // The last line tells the shell to offer no files (:4). Most words here are files: where nothing else fits, it should.
      console.log((offered.length > 1 ? offered : [':0']).join('\n'));
      return 0;
    }),
  );
}

/** How the shell calls this very program, be it on the PATH or not. */
function thisProgram(): string {
  return [process.execPath, process.argv[1] ?? 'synod'].map((part) => `'${part}'`).join(' ');
}

/** The lines that some work prints. The package prints its answer, and returns nothing. */
function linesOf(work: () => void): readonly string[] {
  const lines: string[] = [];
  const { log } = console;
  console.log = (line: string) => void lines.push(line);
  try {
    work();
  } finally {
    console.log = log;
  }
  return lines;
}
