import { expect, it } from 'vitest';
import { searchHistory } from '../check.js';
import type { Model } from '../model.js';
import { readHistory } from '../read/formats.js';
import { store } from './store.js';

it.each([
  ['[1 2 3]', 'linearizable'],
  ['[1 2]', 'not-linearizable'],
])('a multi-key transaction may read a list (%s)', (list, type) => {
  const history = `1 :invoke :txn [[:append x 1] [:append x 2] [:append x 3] [:append y 1]]
1 :ok :txn [[:append x 1] [:append x 2] [:append x 3] [:append y 1]]
1 :invoke :txn [[:r x nil] [:r y nil]]
1 :ok :txn [[:r x ${list}] [:r y [1]]]`;
  expect(searchHistory(readHistory(history).events, store() as Model<never>).type).toBe(type);
});
