import { type Command, InvalidArgumentError, Option } from 'commander';
import { applyHelpText, type CommandRunner } from '../../terminal/define-command.js';
import { addStoreCommands } from '../client/options.js';

const help = `
Reads and writes the keys of a store that "synod serve" runs. Exit code 0: it is done. 1: there is no such key, or a condition is false. 2: it could not be done, or nobody can tell.
synod kv put greeting hello
synod kv get greeting
synod kv watch greeting`;

const commands = `
put <key> [value]  give a key a value: this one, or the bytes of standard input
synod kv put greeting hello

get <key>  print the value of a key
--revision <n>  the state after this revision, which is the number of a change
--stale  ask only one member: the answer may be old
--raw  print the bytes alone, without a line end
synod kv get greeting

range [prefix]  print all keys, or those that begin with a prefix, and their values
--from <key>  instead of a prefix: the first key
--to <key>  with --from: the first key after the range
--limit <n>  print at most this many
--keys-only  leave out the values
--revision <n>  the state after this revision, which is the number of a change
--stale  ask only one member: the answer may be old
synod kv range users/

delete <key>  delete a key
--prefix  delete all keys that begin with this one
synod kv delete greeting

watch <key>  print each change of a key, until you press Ctrl-C
--prefix  watch all keys that begin with this one
--revision <n>  begin with the changes of this revision
--prev-kv  also print the value that each key had before
--once  end after the first revision that changes something
--progress  also print up to which revision all changes were shown, at the beginning and when many other keys have changed
synod kv watch users/ --prefix

txn [file]  take several steps at once if conditions are true, as a JSON file says
synod kv txn order.json

compact <revision>  delete the history of the store before a revision
synod kv compact 1000

quota [bytes]  print the size of the store and its limit, or set the limit
--history <bytes>  set a fixed limit for older revisions, or "auto" to return to automatic retention
synod kv quota 4000000000`;

/** The subcommands that neither take nor print a value. They accept `--base64` like the others, but ignore it. */
const valuelessCommands: ReadonlySet<string> = new Set(['delete', 'compact', 'quota']);

const addCommonOptions = (command: Command): Command =>
  applyHelpText(command, '--wait-for-store <seconds>  wait so long for a store that is not up yet').addOption(
    new Option('--base64', 'read and print values as base64').hideHelp(valuelessCommands.has(command.name())),
  );

export function addKv(kv: Command, run: CommandRunner): void {
  applyHelpText(kv.helpCommand(false), help);
  addStoreCommands(kv, run, () => import('./handler.js'), commands, addCommonOptions, {
    revision: (option) => option.argParser(parseRevision),
  });
}

/** Parses a revision. It may have more digits than other counts, because a restore adds a billion to it. */
function parseRevision(text: string): number {
  if (/^\d{1,15}$/.test(text)) return Number(text);
  throw new InvalidArgumentError('it must be a whole number.');
}
