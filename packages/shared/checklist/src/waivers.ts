/** Every reason for which a run may pass without a check, with its default explanation. */
export const waivers = {
  option: 'disabled by an option',
  'not-enforced': 'not enforced without --invariants',
  'finite-trace': 'a finite trace cannot violate liveness',
  'needs-search': 'requires a search of all states ("synod explore")',
  'not-strict': 'allowed without --strict',
  'no-module': 'requires the TLA+ module and its cfg file (--spec, --cfg)',
  'left-to-tlc': 'only TLC can evaluate this, and it did when it exported the graph',
  constraint: 'a constraint excludes them from the model',
  nondeterminism: 'the implementation chose other transitions with the same labels',
  unobserved: 'the implementation does not report enough of its state',
  'no-transition': 'no transition of the model has this action',
  'lower-bound': 'not every matching behaviour was examined, so coverage may be underestimated',
  'skipped-moves': 'some moves were not enabled, and were skipped',
  'not-in-module': 'not compared, because only the TypeScript code defines it',
  'no-transcription': 'the module has no TypeScript transcription',
  'no-responses': 'no operation has a known outcome',
  'not-recorded': 'the traces have no records of this class',
  'nothing-to-check': 'the traces have no case to check',
  'out-of-reach': 'no trace can show this',
  liveness: 'liveness is not proved',
  'open-theorem': 'there is no proof yet; it is only model-checked',
  'no-instance': 'the model of the cfg file could not be explored',
  'not-applied': 'has no effect here',
  simulation: 'random walks are not exhaustive',
  exit: 'TLCSet("exit", TRUE) left states unexplored',
  'no-states': 'the model has no states',
  'no-translator': 'the PlusCal algorithm was not compared with its translation',
  'translation-differs':
    "the PlusCal translation differs from the translator's output only as its options can",
} as const;

export type Waiver = keyof typeof waivers;
