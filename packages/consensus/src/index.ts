/**
 * Lamport's Consensus specification in TypeScript: at most one value is chosen.
 *
 * @packageDocumentation
 */

export * from './exports.js';

import { argumentChecks } from '@synod/spec/internal';
import * as plain from './exports.js';

const { action, operator } = argumentChecks(plain.Consensus);

/** @internal These replace the plain functions at run time. The declarations omit them, so editors show the originals. */
export const Init = action('Init()', plain.Init),
  Next = action('Next(k, s)', plain.Next, 'chosen = {}'),
  TypeOK = operator('TypeOK(k, s)', plain.TypeOK),
  Inv = operator('Inv(k, s)', plain.Inv);
