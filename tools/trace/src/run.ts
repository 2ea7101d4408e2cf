import { type Command, CommanderError } from 'commander';
import type { Task } from './checker/check/task.js';
import { isGitHub, reportRequest } from './checker/reports/request.js';
import { commandLine } from './command-line.js';
import { checkingCommands, commandLoaders, findCommandName, helpFlags } from './command-table.js';
import { hasJsonFlag } from './terminal/json-result.js';

interface RunOptions {
  /** What another thread or process has made of the command line. It is run instead. */
  readonly task?: Task | undefined;
  /** Whether a task may be handed to another thread or process. */
  readonly mayIsolate?: boolean;
  /** Called when a command that was run with `--json` first writes to standard output. */
  readonly onPrint?: () => void;
}

/** Runs the command named in `process.argv` and sets the exit code. */
export async function run({ task, mayIsolate = false, onPrint }: RunOptions = {}): Promise<void> {
  const { stdout } = process;
  handleOutputErrors({ runsToEnd: checkingCommands.has(findCommandName(process.argv.slice(2))) });
  if (isGitHub() && reportRequest(process.argv.slice(2)) !== undefined) {
    const { escapeWorkflowCommands } = await import('./checker/reports/github.js');
    for (const stream of [stdout, process.stderr]) escapeWorkflowCommands(stream);
  }
  let hasPrintedJson = false;
  if (hasJsonFlag(process.argv.slice(2))) {
    const write = stdout.write.bind(stdout);
    stdout.write = ((...writeArgs: Parameters<typeof write>) => {
      if (!hasPrintedJson) onPrint?.();
      hasPrintedJson = true;
      return write(...writeArgs);
    }) as typeof write;
  }

  const [node = '', file = '', ...args] = process.argv;
  const listAll = ['help', ...helpFlags].some((word) => args.join(' ') === `${word} --all`);
  const { synod, define } = commandLine((exitCode) => {
    process.exitCode = exitCode;
  }, listAll);
  try {
    // Define only the commands named in the arguments. The one to run, or to show help for, is among them.
    for (const command of synod.commands) {
      const name = command.name() as keyof typeof commandLoaders;
      if (args.includes(name)) define(command, await commandLoaders[name]());
    }
    synod.setOptionValue('mayIsolate', mayIsolate);
    if (task !== undefined)
      process.exitCode = await (await import('./checker/check/task.js')).resumeTask(task, synod);
    else
      await synod.parseAsync(
        listAll ? [node, file, '--help'] : rewriteNestedHelp([node, file, ...args], synod),
      );
    if (process.exitCode === 2 && synod.getOptionValue('isIsolated') !== true)
      (await import('./usage/remedy.js')).printFileRemedy(synod, args);
  } catch (error) {
    if (error instanceof CommanderError && error.exitCode === 0) return;
    const { reportFailure } = await import('./report-failure.js');
    const { withUsageRemedy } = await import('./usage/remedy.js');
    process.exitCode = reportFailure(await withUsageRemedy(error, synod, args), hasPrintedJson);
  }
}

/** @param runsToEnd whether the exit code is a verdict, which a reader that stops early must not turn into a pass */
export function handleOutputErrors({ runsToEnd }: { readonly runsToEnd: boolean }): void {
  process.stdout.on('error', (error: NodeJS.ErrnoException) => {
    // A reader that closes the pipe early, such as `head`, is not an error.
    if (error.code === 'EPIPE') {
      if (runsToEnd) return;
      process.exit(0);
    }
    console.error(`synod: cannot write to standard output: ${error.message}`);
    process.exit(2);
  });
}

/**
 * Rewrites `help kv put` to `kv put --help`, because commander's help command takes only one name. The arguments are
 * cut after an unknown name, which commander then reports.
 */
function rewriteNestedHelp(argv: readonly string[], synod: Command): readonly string[] {
  const [node = '', file = '', first, ...names] = argv;
  if (first !== 'help' || names.length < 2) return argv;
  const path = [node, file];
  let parent = synod;
  for (const name of names) {
    // Drop the arguments after a leaf command, so that they cannot make it run.
    if (parent.commands.length === 0) break;
    path.push(name);
    const subcommand = parent.commands.find((command) => command.name() === name);
    if (subcommand === undefined) return path;
    parent = subcommand;
  }
  return [...path, '--help'];
}
