import type { CommandDefinition } from './terminal/define-command.js';

/** The summary of each command, grouped as in the help. */
export const summaries = {
  'Your specifications and programs:': {
    check: 'check models and traces',
    init: 'create a small example in your repository',
    explore: 'check only models',
    eval: 'print the value of a TLA+ expression',
    translate: 'translate PlusCal to TLA+ (requires Java)',
    prove: 'prove safety theorems for all values of the constants (requires Z3)',
    validate: 'check only traces',
    history: 'check client histories for linearizability',
    drive: 'run model-based tests against a program',
    generate: 'generate test cases from a specification',
    coverage: 'measure the coverage of a specification by traces',
    transcribe: 'write a specification as TypeScript, and check it',
    conform: "compare your TypeScript specification, or Synod's, with its TLA+",
    types: 'generate TypeScript types from a specification',
    export: 'export a state graph with TLC (requires Java)',
    graph: 'convert a TLC state graph, or print its statistics',
    tlc: 'run TLC directly (requires Java)',
    'tlc-worker': 'add this machine to a distributed TLC run (requires a JDK)',
  },
  'Bundled Paxos specifications:': {
    learn: 'take a course from TLA+ to a replicated log, with graded exercises',
    models: 'list the bundled models',
    show: 'show a state of a model and its transitions',
    live: 'check liveness: Paxos eventually chooses a value',
    simulate: 'simulate Paxos with random faults, and check each run',
    page: 'open the web UI for specifications and traces',
    story: 'narrate scenarios of Paxos and of simpler algorithms',
    study: 'show how algorithms simpler than Paxos fail',
    valence: 'find the bivalent and critical states of a consensus algorithm',
  },
  'Single-decree Paxos cluster:': {
    cluster: 'start a local cluster',
    node: 'run one node of a cluster',
    propose: 'propose a value to a running cluster',
    query: 'query a running cluster for the chosen value',
    ledger: "inspect a node's write-ahead log, or a backup",
  },
  'Replicated store:': {
    serve: 'run a member of a fault-tolerant key-value store',
    status: "show the health of a store's members",
    member: 'add, remove or replace members of a running store',
    kv: 'read and write keys',
    lock: 'run a command while holding a distributed lock',
    locks: 'show lock holders, waiters and leaders, or break a lock',
    var: 'read and write a replicated variable',
    backup: 'back up a store to a file',
    restore: 'create a new cluster from a backup',
    'import-etcd': 'create a new cluster from a running etcd',
  },
  'Help:': {
    completion: 'print a shell completion script',
    complete: '',
  },
} as const;

type Summaries = typeof summaries;
type Name = { [Group in keyof Summaries]: keyof Summaries[Group] }[keyof Summaries];

/** Lazy loaders for the command definitions, so that the CLI loads only the command that it runs. */
export const commandLoaders: Readonly<Record<Name, () => Promise<CommandDefinition>>> = {
  init: async () => (await import('./checker/init/command.js')).addInit,
  explore: async () => (await import('./checker/check/command.js')).addExplore,
  eval: async () => (await import('./checker/eval/command.js')).addEval,
  translate: async () => (await import('./checker/translate/command.js')).addTranslate,
  prove: async () => (await import('./checker/prove/command.js')).addProve,
  validate: async () => (await import('./checker/check/command.js')).addValidate,
  history: async () => (await import('./checker/history/command.js')).addHistory,
  drive: async () => (await import('./checker/drive/command.js')).addDrive,
  generate: async () => (await import('./checker/generate/command.js')).addGenerate,
  coverage: async () => (await import('./checker/coverage/command.js')).addCoverage,
  transcribe: async () => (await import('./checker/transcribe/command.js')).addTranscribe,
  types: async () => (await import('./checker/types/command.js')).addTypes,
  export: async () => (await import('./checker/export/command.js')).addExport,
  graph: async () => (await import('./checker/graph/command.js')).addGraph,
  tlc: async () => (await import('./checker/tlc/command.js')).addTlc,
  'tlc-worker': async () => (await import('./checker/tlc-worker/command.js')).addTlcWorker,
  learn: async () => (await import('./paxos/learn/command.js')).addLearn,
  check: async () => (await import('./checker/check/command.js')).addCheck,
  conform: async () => (await import('./paxos/check/command.js')).addConform,
  models: async () => (await import('./paxos/models/command.js')).addModels,
  show: async () => (await import('./paxos/show/command.js')).addShow,
  live: async () => (await import('./paxos/live/command.js')).addLive,
  simulate: async () => (await import('./paxos/simulate/command.js')).addSimulate,
  page: async () => (await import('./checker/page/command.js')).addPage,
  story: async () => (await import('./paxos/story/command.js')).addStory,
  study: async () => (await import('./paxos/study/command.js')).addStudy,
  valence: async () => (await import('./paxos/valence/command.js')).addValence,
  cluster: async () => (await import('./cluster/local/command.js')).addCluster,
  node: async () => (await import('./cluster/node/command.js')).addNode,
  propose: async () => (await import('./cluster/propose/commands.js')).addPropose,
  query: async () => (await import('./cluster/propose/commands.js')).addQuery,
  ledger: async () => (await import('./cluster/ledger/command.js')).addLedger,
  serve: async () => (await import('./cluster/serve/command.js')).addServe,
  status: async () => (await import('./cluster/status/command.js')).addStatus,
  member: async () => (await import('./cluster/member/command.js')).addMember,
  kv: async () => (await import('./cluster/kv/command.js')).addKv,
  lock: async () => (await import('./cluster/lock/command.js')).addLock,
  locks: async () => (await import('./cluster/locks/command.js')).addLocks,
  var: async () => (await import('./cluster/var/command.js')).addVar,
  backup: async () => (await import('./cluster/backup/command.js')).addBackup,
  restore: async () => (await import('./cluster/restore/command.js')).addRestore,
  'import-etcd': async () => (await import('./cluster/import-etcd/command.js')).addImportEtcd,
  completion: async () => (await import('./completion.js')).addCompletion,
  complete: async () => (await import('./completion.js')).addComplete,
};

type Names = ReadonlySet<string | undefined>;
const nameSet = (text: string): Names => new Set(text.split(' '));

/** The commands of the default help, which must fit one screen. */
export const commonCommands: Names = nameSet(
  'check init prove history drive coverage export learn page serve',
);

/** Commands whose memory use grows with their input. They run in a worker thread. `check` and `explore` choose by their files. */
export const memoryIntensiveCommands: Names = nameSet(
  'conform coverage drive eval export generate graph history live prove show study transcribe types valence validate',
);

/** Commands whose exit code is a verdict. They run to their end even if nothing reads their output. */
export const checkingCommands: Names = nameSet(
  'check conform coverage drive explore export history learn live prove simulate study transcribe validate',
);

/** Finds the command name. `--project` is the only global option that takes a value. */
export function findCommandName(args: readonly string[]): string | undefined {
  return args.find((arg, i) => !arg.startsWith('-') && args[i - 1] !== '--project');
}

export const helpFlags: readonly string[] = ['-h', '--help'];
/** These mean the same after a command, unlike `-v`. */
export const versionFlags: readonly string[] = ['-version', '--version'];
