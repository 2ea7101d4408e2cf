/** Maps the lines of `ballotLogs` to the steps of Paxos.tla. */
export const paxosMapping = {
  map: 1,
  spec: 'Paxos',
  constants: { Acceptor: ['n1', 'n2', 'n3'] },
  repeatable: ['Phase1b', 'Phase2a'],
  orderBy: '$.ts',
  every: { process: '$.node' },
  lines: [
    { when: { '$.event': 'prepare' }, action: 'Phase1a', params: { b: '$.ballot' } },
    {
      when: { '$.event': 'promise' },
      action: 'Phase1b',
      params: { a: '$.node' },
      state: { maxBal: { '$.node': '$.ballot' } },
    },
    { when: { '$.event': 'propose' }, action: 'Phase2a', params: { b: '$.ballot', v: '$.value' } },
    {
      when: { '$.event': 'accepted' },
      action: 'Phase2b',
      params: { a: '$.node' },
      state: { maxVBal: { '$.node': '$.ballot' }, maxVal: { '$.node': '$.value' } },
    },
    { ignore: true },
  ],
};

/** The logs of a ballot in which n1 and n2 choose the value, by file name. */
export function ballotLogs(value: string, start = 0): Record<string, readonly object[]> {
  const line = (ts: number, node: string, event: string) => ({ ts: start + ts, node, event, ballot: 1 });
  return {
    'p.log': [line(2, 'p', 'prepare'), { ...line(5, 'p', 'propose'), value }],
    'n1.log': [line(3, 'n1', 'promise'), { ...line(6, 'n1', 'accepted'), value }],
    'n2.log': [line(4, 'n2', 'promise'), { ...line(7, 'n2', 'accepted'), value }],
  };
}
