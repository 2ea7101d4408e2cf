const labels: Readonly<Record<string, string>> = {
  'UNCHANGED left out': 'remove UNCHANGED',
  'a bound variable like it': 'replace bound variable',
  'a comparison changed': 'change comparison',
  'a condition of a set dropped': 'remove set filter',
  'a conjunct or disjunct dropped': 'remove conjunct or disjunct',
  'a field of a message left out': 'remove message field',
  'a formula that is constant': 'replace formula with constant',
  'a guard dropped': 'remove guard',
  'a message lost': 'remove send',
  'a name like it': 'replace field',
  'a negation dropped': 'remove negation',
  'a quorum replaced by one acceptor': 'replace quorum with one acceptor',
  'a side of an implication dropped': 'remove side of implication',
  'a statement left out': 'remove statement',
  'a step too few or too many': 'off by one',
  'a union forgotten': 'remove union operand',
  'a variable left as it was': 'remove assignment',
  'an EXCEPT forgotten': 'remove EXCEPT',
  'an inclusion changed': 'change subset test',
  'an interval too short': 'shorten interval',
  'another initial state': 'change initial state',
  'another kind of message': 'change message type',
  'another number': 'change number',
  'another quantifier': 'swap quantifier',
  'another shape of a constant': 'change constant type',
  'elements swapped or left out': 'swap or remove elements',
  'one branch for both': 'force branch',
  'one element for all': 'use first element only',
};

/** Returns the display label of a mutation operator. `name` is its stable identifier (`damage` in the JSON output). */
export function operatorLabel(name: string): string {
  return labels[name] ?? name;
}
