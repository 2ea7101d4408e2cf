import type { Command } from 'commander';
import { commandLine } from './command-line.js';
import { applyHelpText, type CommandRunner } from './terminal/define-command.js';

const shells = ['bash', 'zsh', 'fish', 'powershell'];

const completionHelp = `
Print a script that enables tab completion of commands and options. Source it in your shell's startup file. It completes only the plain name "synod", so in a project, add node_modules/.bin to PATH first. Bash requires the bash-completion package.
source <(synod completion bash)
synod completion fish | source`;

export function addCompletion(completion: Command, run: CommandRunner): void {
  applyHelpText(completion, completionHelp)
    .addArgument(completion.createArgument('<shell>', 'target shell').choices(shells))
    .action((shell: string) =>
      run(async () => {
        const { script } = await import('@bomb.sh/tab');
        const lines = captureLines(() => script(shell, 'synod', selfCommand()));
        // The library declares its variables readonly, which fails when a shell sources its startup file a second time.
        console.log(lines.join('\n').replace(/^readonly /gm, ''));
        // The library makes bash offer nothing if the program has no completions. Fall back to file names instead.
        if (shell === 'bash') console.log('complete -o default -F __synod_complete synod');
        return 0;
      }),
    );
}

/** `synod complete -- WORDS…`, which the completion script calls on each Tab. */
export function addComplete(complete: Command, run: CommandRunner): void {
  complete.argument('[words...]').action((words: string[]) =>
    run(async () => {
      const { default: tab } = await import('@bomb.sh/tab/commander');
      const { defineAllCommands } = await import('./program.js');
      // The library adds its own `completion` and `complete` commands, so ours are left out.
      const program = defineAllCommands(commandLine(() => {}, true, false));
      for (const command of program.commands) command.description(command.summary());
      const completions = captureLines(() =>
        tab(program, { completionCommandName: 'completion' }).parse(words),
      );
      // The last line is a directive to the shell: `:4` disables file name completion, and `:0` allows it. Most
      // arguments are files, so allow it if nothing else matches.
      console.log((completions.length > 1 ? completions : [':0']).join('\n'));
      return 0;
    }),
  );
}

/** The shell command that runs this program, whether or not it is on the PATH. */
function selfCommand(): string {
  return [process.execPath, process.argv[1] ?? 'synod'].map((part) => `'${part}'`).join(' ');
}

/** Captures the lines that a function logs. The library prints its result instead of returning it. */
function captureLines(print: () => void): readonly string[] {
  const lines: string[] = [];
  const { log } = console;
  console.log = (line: string) => void lines.push(line);
  try {
    print();
  } finally {
    console.log = log;
  }
  return lines;
}
