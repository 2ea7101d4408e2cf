import type { Command } from 'commander';

const deadlockNames = ['', 'no', 'allow', 'ignore', 'skip', 'nocheck'].map(
  (verb) => `${verb}deadlock ${verb}deadlocks`,
);

/** Other tools' names for our options, without dashes and in lower case. Each applies if the command has the option. */
const synonyms: readonly (readonly [names: string, usage: string])[] = [
  [deadlockNames.join(' '), '--no-deadlock to switch the deadlock check off'],
  ['c config', '--cfg <file>'],
  ['module tla specification', '--spec <file>'],
  ['inv', '--invariant <formula>'],
  ['j jobs threads', '--workers <n>'],
  ['maxstates', '--limit <n>'],
  ['dfid', '--depth-first, which has no depth bound'],
  ['dumptrace generatespecte', '--save-trace <file>'],
  ['metadir', '--checkpoint <dir> with --engine tlc'],
  ['checkpoint', '--checkpoint-every <minutes> with --engine tlc --checkpoint <dir>'],
  ['recover', '--recover with --engine tlc --checkpoint <dir>'],
  ['tool format', '--json'],
  ['simulate generate', '--simulate, without a value, and --walks <n> for the number of walks'],
  ['watch tail f', '--follow to keep reading as the trace grows'],
  ['const constants cinit', '--constant NAME=VALUE'],
  ['aril', '--seed <n>'],
  ['cp classpath lib dtlalibrary', '--library <path>'],
];

/** The flags of TLC and Apalache for which `explore` has no option. */
const exploreRemedies: readonly (readonly [names: string, remedy: string])[] = [
  ['dump', 'write the state graph with "synod export --spec FILE.tla --out DIR"'],
  ['expect', 'write `\\* synod: expect NAME` in the cfg file'],
  ['tlc', 'use --engine tlc, or for the bundled models, "synod conform --tlc"'],
  ['userfile', 'Print and PrintT write to standard output, so redirect that'],
  ['view', 'to change how states are printed, add ALIAS to the cfg file'],
  [
    'cleanup difftrace gzip terse nowarning debug fp fpbits fpmem maxsetsize lncheck modelcheck nogeneratespecte note',
    'remove it: only TLC ("synod tlc") uses it',
  ],
  ['v verbose stats statistics', 'for more detail, use --coverage or --json'],
  ['fair fairness', 'add `WF_vars(Next)` to the SPECIFICATION formula in the module'],
  ['xmx', 'set the heap with NODE_OPTIONS=--max-old-space-size=MEGABYTES'],
  ['property properties temporal liveness', 'write `PROPERTY Name` in the cfg file'],
  ['init next', 'write `INIT Name` and `NEXT Name` in the cfg file'],
  [
    'constraint length maxdepth',
    'bound the search with `CONSTRAINT Name` in the cfg file, or with --limit <n>',
  ],
];

const normalize = (flag: string): string => flag.replaceAll(/=.*|[-_]/g, '').toLowerCase();

/** What to write for an unknown option, if its intent is evident. */
export function optionRemedy(flag: string, command: Command): string | undefined {
  // Java attaches the size to its flag.
  const name = normalize(flag).startsWith('xmx') ? 'xmx' : normalize(flag);
  const isAmong = (names: string): boolean => names.split(' ').includes(name);
  const { options, registeredArguments } = command;
  if (/^--(?:strict|invariants)$/.test(flag) && /^(?:check|validate|drive)$/.test(command.name()))
    return 'remove it: that is always checked';
  const synonym = synonyms.find(
    ([names, usage]) => isAmong(names) && options.some(({ long }) => long === usage.split(/[ ,]/)[0]),
  );
  if (synonym !== undefined) return `use ${synonym[1]}`;
  if (command.name() === 'history' && isAmong('spec cfg model module'))
    return 'choose the type of object with --object <name>. To check a trace against a TLA+ module, use "synod check"';
  const same = options.find(({ long = '' }) => normalize(long) === name);
  if (same !== undefined)
    return `use ${same.flags}${same.required || same.optional ? '' : ', without a value'}`;
  if (
    isAmong('spec model module file input trace traces') &&
    /model|file|trace/.test(registeredArguments[0]?.name() ?? '')
  )
    return `give the ${registeredArguments[0]?.name()} as an argument, without ${flag.replace(/=.*/, '')}`;
  if (/^(?:eval|tlc|drive)$/.test(command.name()) && !flag.startsWith('--'))
    return 'put -- before the arguments if one starts with a dash';
  return /^(?:check|explore)$/.test(command.name())
    ? exploreRemedies.find(([names]) => isAmong(names))?.[1]
    : undefined;
}
