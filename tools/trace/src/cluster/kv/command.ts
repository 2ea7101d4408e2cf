import { type Command, InvalidArgumentError, Option } from 'commander';
import { applyHelpText, type CommandRunner } from '../../terminal/define-command.js';
import { addStoreCommands } from '../client/options.js';

const help = `
Read and write the keys of a store started with "synod serve". Exit codes: 0 success, 1 key not found or condition false, 2 error or unknown outcome.
synod kv put greeting hello
synod kv get greeting
synod kv watch greeting`;

const commands = `
put <key> [value]  set a key to the given value, or to the contents of standard input
synod kv put greeting hello

get <key>  print the value of a key
--revision <n>  read at this revision of the store
--stale  read from one member without a quorum; the result may be stale
--raw  print the raw bytes, without a trailing newline
synod kv get greeting

range [prefix]  print all keys and values, or those with a prefix
--from <key>  start of the range (inclusive), instead of a prefix
--to <key>  with --from: end of the range (exclusive)
--limit <n>  maximum number of keys to print
--keys-only  omit the values
--revision <n>  read at this revision of the store
--stale  read from one member without a quorum; the result may be stale
synod kv range users/

delete <key>  delete a key
--prefix  delete all keys with this prefix
synod kv delete greeting

watch <key>  print each change to a key until you press Ctrl-C
--prefix  watch all keys with this prefix
--revision <n>  start watching at this revision
--prev-kv  also print each key's previous value
--once  exit after the first revision with a matching change
--progress  also print progress notifications (the revision that the watch has reached), at the start and after many changes to other keys
synod kv watch users/ --prefix

txn [file]  run an atomic conditional transaction from a JSON file or stdin
synod kv txn order.json

compact <revision>  discard the history before a revision
synod kv compact 1000

quota [bytes]  print the store's size and quota, or set the quota
--history <bytes>  set a size limit for the revision history, or "auto" to return to automatic retention
synod kv quota 4000000000`;

/** The subcommands that neither take nor print a value. They accept `--base64` like the others, but ignore it. */
const valuelessCommands: ReadonlySet<string> = new Set(['delete', 'compact', 'quota']);

const addCommonOptions = (command: Command): Command =>
  applyHelpText(
    command,
    '--wait-for-store <seconds>  how long to wait for the store to start (default: 0)',
  ).addOption(
    new Option('--base64', 'read and print values as base64').hideHelp(valuelessCommands.has(command.name())),
  );

export function addKv(kv: Command, run: CommandRunner): void {
  applyHelpText(kv.helpCommand(false), help);
  addStoreCommands(kv, run, () => import('./handler.js'), commands, addCommonOptions, {
    revision: (option) => option.argParser(parseRevision),
  });
}

/** Parses a revision. A revision may have more digits than other numeric options, because a restore makes it jump. */
function parseRevision(text: string): number {
  if (/^\d{1,15}$/.test(text)) return Number(text);
  throw new InvalidArgumentError('Expected a non-negative integer.');
}
