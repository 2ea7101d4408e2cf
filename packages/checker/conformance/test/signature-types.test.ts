// `lint:types` checks this file.
import { type assertConforms, type EquivalenceOptions, type Model } from '@synod/conformance';
import { expectTypeOf, it } from 'vitest';
import type { ScheduleOptions } from '../../../schedules/dist/index.js';
import type { CheckModelOptions } from '../../explorer/dist/index.js';
import type { Lock } from './lock/lock-types.js';

it('gives adapters their contextual types', () => {
  expectTypeOf((assert: typeof assertConforms, model: Model<Lock>) => [
    assert(model, { reset() {}, step: (_, { c }) => c === 'bob', observe: () => ({}), snapshot: () => 0 }),
    assert(model, {
      nativeValues: true,
      reset: (initial) => void (initial['owner'] as Set<string>),
      step: (action) => action.length > 0,
      observe: () => ({}),
    }),
  ]).toBeFunction();
});

it('lets one object hold the options of several checks', () => {
  expectTypeOf<CheckModelOptions>().toExtend<ScheduleOptions>();
  expectTypeOf<EquivalenceOptions>().toExtend<ScheduleOptions>();
});
