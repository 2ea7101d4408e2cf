/** The mutants of each exercise's first solution that are correct answers too (model-labelled). */
export const equivalentMutants: { readonly [exercise: string]: readonly string[] } = {
  'transcribe-phase2a': [
    // Only a 2b message also has a sender, and there is none before its ballot's proposal.
    "23: m.type === '1b' → dropped",
    // The cap keeps the sign.
    '25:41: last.mbal → capped',
  ],
  'find-mutants': [
    // A ballot that has any message has a 1a message.
    "13: m.type !== '1a' → dropped",
    // A promise without a vote has no value, and the lowest mbal.
    '28: Q1bv in Q1bv.some → Q1b',
    '28: Q1bv in Q1bv.every → Q1b',
    // The cap keeps the sign.
    '26:36: m.mbal → capped',
    // Phase2b sets every variable.
    '37: ...s → left out',
  ],
  // A missing field is falsy.
  proposer: ['22: hasProposed: false → left out'],
  cluster: [
    // Only the number of records is read.
    '18: record: bal → left out',
    // No promise can arrive between the two, so a ballot that a crash frees has no proposal.
    "18: [{ type: 'persist', record: bal }, { type: 'send', message: { type: '1a', bal } }] → [{ type: 'send', message: { type: '1a', bal } }, { type: 'persist', record: bal }]",
  ],
  // Each only omits parameters, which the recorded message determines.
  'record-trace': [
    '1: a: m.acc → left out',
    '1: b: m.bal → left out',
    '1: v: m.val → left out',
    '1: m.val? → always',
    '1: m.val? → never',
    '1: m.acc? → always',
    '1: params: m.acc ? { a: m.acc } : m.val ? { b: m.bal, v: m.val } : { b: m.bal } → left out',
  ],
};
