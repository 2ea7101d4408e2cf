/** The limits of a method, or of the user's own option. Users see only the sentence, and never its key. */
export const scopes = {
  // Models and proofs.
  option: 'disabled by an option',
  simulation: 'random walks are not exhaustive',
  exit: 'TLCSet("exit", TRUE) left states unexplored',
  reduction: 'the reduction was taken as given, as TLC takes it from the cfg file',
  'unevaluated-assumption': 'it cannot be evaluated',
  'checksum-only': 'the PlusCal translation was compared only by its checksum',
  'vacuity-unknown': 'the pass may be vacuous',
  'beyond-cross-check': 'only TLC checked this',
  'needs-search': 'requires a search of all states ("synod check FILE.tla")',
  liveness: 'liveness is not proved',
  'other-module': 'no proof relies on them; to prove them, run "synod prove" on that module',
  'no-instance': 'the model of the cfg file could not be explored',

  // Traces.
  'finite-trace': 'a finite trace cannot violate liveness',
  'no-module': 'requires the TLA+ module and its cfg file (--spec, --cfg)',
  'not-recorded': 'the traces have no records of this class',
  'no-decisions': 'no event compares a decision with the chosen value',
  'after-prefix': 'these events follow the longest consistent prefix of the traces',
  'ambiguous-restart': 'the trace does not tell which queued writes survived',
  'unordered-nodes': 'without clocks, a step that comes too early is found only if its quorum never follows',
  'some-overlaps':
    'the clocks allow too many orders to try every overlap in which two processes pause at once',
  'waived-rule': 'the trace waives it',
  'unjoined-files': 'each file was taken as a run of its own. If they are one run, pass --together',
  'other-shards': 'left to the other shards',

  // Programs.
  excluded: 'a constraint excludes them from the model',
  nondeterminism: 'the implementation chose other transitions with the same labels',
  'state-variants':
    'some states were also reached with another order of a Set, a Map or keys, or with other objects shared. Set "variants" to Infinity to explore them all, or to 1 if no step can depend on that',
  'no-transition': 'no transition of the model has this action',
  'unnamed-steps': 'they belong to none of the named events, so the model omits them',
  'unsent-values': 'no event has them. To test them, widen the range and add a guard to the action',
  'hidden-by-option': 'the program does not report it',
  'lower-bound': 'not every matching behaviour was examined, so coverage may be underestimated',
  unbounded: 'the model has no complete state graph',
  'this-model': 'the pass holds only for this model',
  'no-transcription': 'the module has no TypeScript transcription',

  // Schedules.
  'virtual-time': 'it shows the earliest possible time. To reach an expiry, set a timer in the scenario',
  'random-values': 'only one was drawn. If it affects the behaviour, mock it with choose()',
  'timer-bound': 'a repeating timer was cut off',
  'late-timers': 'every timer fired on time',
} as const;
