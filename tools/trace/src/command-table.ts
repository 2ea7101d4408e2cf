import type { CommandDefinition } from './terminal/define-command.js';

/** The summary of each command, grouped as in the help. */
export const summaries = {
  'For your own project:': {
    init: 'start with a small example in your repository',
    explore: 'find all states of a specification, and check them',
    validate: "check a program's log against a specification",
    history: 'tell whether the answers to clients were right',
    drive: 'lead a program through the steps of a specification',
    generate: 'generate test cases from a specification',
    coverage: 'count how much of a specification logs cover',
    types: 'write the actions of a specification as TypeScript types',
    export: 'let TLC write down all states and steps (needs Java)',
    graph: 'convert what TLC wrote, or print figures of it',
    tlc: 'run TLC itself, with its own arguments (needs Java)',
  },
  'For the specifications that come with synod (Paxos):': {
    check: 'compare the TypeScript code with its specifications',
    models: 'list the models that come with synod',
    show: 'show one state of a model, and the steps from it',
    live: 'check that Paxos reaches a decision in the end',
    simulate: 'run Paxos with random faults, and check each run',
    page: 'see a specification, the code and a run in your browser',
    story: 'tell in short stories how Paxos works, and how simpler algorithms fail',
    study: 'see how simpler algorithms than Paxos fail',
    valence: 'find the process whose next step settles the decision',
  },
  'For a cluster of Paxos nodes:': {
    cluster: 'start a cluster on this machine',
    node: 'run one node of a cluster',
    propose: 'propose a value to a running cluster',
    query: 'ask a running cluster which value was chosen',
    ledger: 'print what a node has stored on disk',
  },
  'For data kept on several machines:': {
    serve: 'run a key-value store that goes on when a machine fails',
    status: 'show whether all members of a store are well',
    member: 'add, remove and replace the members of a store while it runs',
    kv: 'read and write the keys of a store',
    lock: 'run a command that only one machine may run at a time',
    locks: 'print who holds a lock, who waits for it and who leads, or break it',
    var: 'read and set a variable that all machines share',
    backup: 'write the whole state of a store to a file',
    restore: 'begin a new cluster with a backup',
  },
  "For the upkeep of synod's own repository:": {
    specrefs: 'check that comments in the code quote the specifications',
    mutants: 'put mistakes into the code, and see which check notices',
    certificate: 'check large models by checksums of their states',
    disagreement: 'show how Paxos fails if two majorities share no node',
  },
  'Help:': {
    completion: 'let your shell complete commands and options',
    complete: '',
  },
} as const;

type Summaries = typeof summaries;
type Name = { [Group in keyof Summaries]: keyof Summaries[Group] }[keyof Summaries];

/** Lazy loaders for the command definitions, so that the CLI loads only the command that it runs. */
export const commandLoaders: Readonly<Record<Name, () => Promise<CommandDefinition>>> = {
  init: async () => (await import('./checker/init/command.js')).addInit,
  explore: async () => (await import('./checker/explore/command.js')).addExplore,
  validate: async () => (await import('./checker/validate/command.js')).addValidate,
  history: async () => (await import('./checker/history/command.js')).addHistory,
  drive: async () => (await import('./checker/drive/command.js')).addDrive,
  generate: async () => (await import('./checker/generate/command.js')).addGenerate,
  coverage: async () => (await import('./checker/coverage/command.js')).addCoverage,
  types: async () => (await import('./checker/types/command.js')).addTypes,
  export: async () => (await import('./checker/export/command.js')).addExport,
  graph: async () => (await import('./checker/graph/command.js')).addGraph,
  tlc: async () => (await import('./checker/tlc/command.js')).addTlc,
  check: async () => (await import('./paxos/check/command.js')).addCheck,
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
  specrefs: async () => (await import('./selfcheck/specrefs/command.js')).addSpecrefs,
  mutants: async () => (await import('./selfcheck/mutants/command.js')).addMutants,
  certificate: async () => (await import('./selfcheck/certificate/command.js')).addCertificate,
  disagreement: async () => (await import('./selfcheck/disagreement/command.js')).addDisagreement,
  completion: async () => (await import('./completion.js')).addCompletion,
  complete: async () => (await import('./completion.js')).addComplete,
};

type Names = ReadonlySet<string | undefined>;
const nameSet = (text: string): Names => new Set(text.split(' '));

/** Rarely needed commands, which only `synod help --all` lists. */
export const advancedCommands: Names = nameSet(
  'export graph show live valence cluster node propose query ledger locks specrefs mutants certificate disagreement',
);

/** Commands whose memory use grows with their input. They run in a worker thread. */
export const memoryIntensiveCommands: Names = nameSet(
  'certificate check coverage drive explore export generate graph history live show study types valence validate',
);
