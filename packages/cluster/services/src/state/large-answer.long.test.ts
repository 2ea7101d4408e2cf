import { expect, test } from 'vitest';
import { list, run } from '../../test/applications.js';
import { decodeData } from '../data.js';
import { longestAnswer } from '../server/service-wire.js';
import { encodeEntry } from './entry.js';
import { machine } from './machine.js';

test('an answer that no client could take is refused: each would ask for it again for ever', () => {
  const made = machine(list({ apply: () => new Uint8Array(longestAnswer) }) as never);
  made.apply(1, encodeEntry({ type: 'open', ttl: 1000 }));
  const entry = run(1, 1, 'x');
  made.apply(2, entry);
  const outcome = made.outcomeOf(2, entry);
  const answer = outcome.type === 'answered' ? outcome.answer : new Uint8Array();
  // A failed comparison would print all of it.
  expect(answer.length).toBeLessThan(1000);
  expect(decodeData(answer)).toMatchObject({ refused: { code: 'bad-answer' } });
});
