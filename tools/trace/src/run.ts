import { type Command, CommanderError } from 'commander';
import { commandLine } from './command-line.js';
import { load } from './command-table.js';
import { hasJsonFlag } from './terminal/json-frame.js';

/**
 * Runs the command that `process.argv` names, and sets the exit code.
 *
 * @param onPrint is told when a command that was asked for JSON prints it
 */
export async function run(onPrint?: () => void): Promise<void> {
  const { stdout } = process;
  // A reader that has seen enough, such as `head`, is no error.
  stdout.on('error', (error: NodeJS.ErrnoException) => {
    if (error.code === 'EPIPE') process.exit(0);
    console.error(`synod: standard output cannot be written: ${error.message}`);
    process.exit(2);
  });
  let isPrinted = false;
  if (hasJsonFlag(process.argv.slice(2))) {
    const write = stdout.write.bind(stdout);
    stdout.write = ((...given: Parameters<typeof write>) => {
      if (!isPrinted) onPrint?.();
      isPrinted = true;
      return write(...given);
    }) as typeof write;
  }

  try {
    const [node = '', file = '', ...words] = process.argv;
    const listsAll = /^(?:help|--help|-h) --all$/.test(words.join(' '));
    const { synod, define } = commandLine((exitCode) => {
      process.exitCode = exitCode;
    }, listsAll);
    // Only what is run or explained gets its options, and its name is one of the words.
    for (const command of synod.commands) {
      const name = command.name() as keyof typeof load;
      if (words.includes(name)) define(command, await load[name]());
    }
    await synod.parseAsync(listsAll ? [node, file, '--help'] : withHelpAtEnd(process.argv, synod));
  } catch (error) {
    if (error instanceof CommanderError && error.exitCode === 0) return;
    const { reportFailure } = await import('./terminal/report-failure.js');
    process.exitCode = reportFailure(error, isPrinted);
  }
}

/**
 * Makes `kv put --help` of `help kv put`, of which commander would take the first word only. A name that is unknown ends the words:
 * commander then says so.
 */
function withHelpAtEnd(argv: readonly string[], synod: Command): readonly string[] {
  const [node = '', file = '', first, ...names] = argv;
  if (first !== 'help' || names.length < 2) return argv;
  const path = [node, file];
  let at = synod;
  for (const name of names) {
    // Words after a command without others inside must not run it.
    if (at.commands.length === 0) break;
    path.push(name);
    const found = at.commands.find((command) => command.name() === name);
    if (found === undefined) return path;
    at = found;
  }
  return [...path, '--help'];
}
