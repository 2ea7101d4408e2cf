import { explore } from '@synod/spec';
import { graphSpace } from '@synod/state-space/internal';
import { expect, it } from 'vitest';
import { mapping } from '../../test/mapping-log.js';
import { ticks } from '../../test/ticks.js';
import { readMappedLog } from '../mapping/read-log.js';
import { validateTrace } from '../run/validate-trace.js';
import { corruptLineReason } from './inconclusive.js';

const space = graphSpace(explore(ticks(['a'], 3)).graph, { parameters: true });

it.each([
  [
    'is inconclusive if a corrupt line precedes the divergence',
    ['{"hour":1}', '{"hour":2,"took":NaN}', '{"hour":0}'],
    'log:3, but log:2 was',
  ],
  [
    'diverges if the corrupt line comes later',
    ['{"hour":1}', '{"hour":0}', '{"hour":2,"took":NaN}'],
    'wrong',
  ],
  [
    'diverges if the skipped line is plain text',
    ['{"hour":1}', 'open "a": no such file', '{"hour":0}'],
    'wrong',
  ],
])('a mismatching trace %s', async (_, lines, expected) => {
  const rule = { action: 'Tick', params: ['a'], state: { hands: { a: '$.hour' } } };
  const ticking = mapping({ spec: 'Ticks', lines: [rule] });
  const trace = await readMappedLog(ticking, { chunks: [`${lines.join('\n')}\n`], file: 'log' });
  const reason = corruptLineReason(validateTrace(trace, space), trace);
  expect(reason ?? 'wrong').toContain(expected);
});
