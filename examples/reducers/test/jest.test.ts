import { test } from '@jest/globals';
import { check as cart } from '../cart/check.ts';
import { check as lock } from '../lock/check.ts';
import { check as payments } from '../payments/check.ts';
import { check as review } from '../review/check.ts';

for (const [name, assertMatches] of Object.entries({ payments, cart, review, lock })) {
  test(`${name} matches its specification`, async () => {
    await assertMatches();
  });
}
