import { expect, it } from 'vitest';
import { modelOf, pairOf } from './pair.js';

// Each action has two successors, and an event tells them apart by a key.
const units = String.raw`VARIABLE x
Init == x = <<>>
Send == \E k \in 1..2 : x' = [id |-> k] :> 0
Put == \E k \in 7..8 : x' = k :> 0
Next == Send \/ Put`;

it.each([
  ['Send', { id: 2 }, ''],
  ['Send', { id: 3 }, 'no successor'],
  ['Put', 7, ''],
  // The ordinary engine reads this as the integer.
  ['Put', '7', 'an unclear key'],
])('matches a #map whose key a successor lacks: %s %j', async (action, key, reason) => {
  const { inPlace, run } = await pairOf(modelOf(units), 12);
  inPlace.credit = 1000;
  expect(run({ action, state: { x: { '#map': [[key, 0]] } } }) !== undefined).toBe(reason === '');
  expect(inPlace.reason).toBe(reason);
});
