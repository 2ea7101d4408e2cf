// @module-tag tlc
import { findTlc } from '@synod/tlc';
import { describe } from 'vitest';
import { testEngine } from './cases.js';

const hasTlc = await findTlc({ offline: true }).then(
  () => true,
  () => false,
);

describe.skipIf(!hasTlc)('any JSON on TLC', () => {
  testEngine('tlc');
});
