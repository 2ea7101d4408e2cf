import { expect, test } from 'vitest';
import { commandEntry, listApplication } from '../../test/applications.js';
import { decodeData } from '../protocol/data.js';
import { encodeEntry } from '../protocol/entry.js';
import { maxResultBytes } from '../protocol/messages.js';
import { createStateMachine } from './machine.js';

test('rejects a result that exceeds the response limit, because the client would retry it forever', () => {
  const state = createStateMachine(listApplication({ apply: () => new Uint8Array(maxResultBytes) }) as never);
  state.apply(1, encodeEntry({ type: 'open', ttl: 1000 }));
  const entry = commandEntry(1, 1, 'x');
  state.apply(2, entry);
  const outcome = state.outcomeOf(2, entry);
  const answer = outcome.type === 'answered' ? outcome.answer : new Uint8Array();
  // Check the length first, because a failed comparison would print the whole result.
  expect(answer.length).toBeLessThan(1000);
  expect(decodeData(answer)).toMatchObject({ refused: { code: 'bad-answer' } });
});
