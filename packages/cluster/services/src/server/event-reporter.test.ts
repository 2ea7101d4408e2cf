import { EventEmitter } from 'node:events';
import type { NodeLog } from '@synod/runtime';
import { expect, it, vi } from 'vitest';
import { createEventReporter, warnOperator } from './event-reporter.js';

it('without a logger, emits a process warning for the first error of each kind', () => {
  const warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
  const reporter = createEventReporter({}, new EventEmitter());
  reporter.report('info', 'check-ended', 'the state is too large');
  reporter.onDivergence({ in: 'repetition', index: 3, members: ['a1'] });
  reporter.onDivergence({ in: 'repetition', index: 4, members: ['a1'] });
  reporter.onError(5, new Error('no such key'));
  expect(warn.mock.calls).toEqual([
    [
      expect.stringMatching(
        /^command 3 returned a different result .* \(a1\): "apply" must be deterministic/,
      ),
      { type: 'SynodWarning', code: 'different' },
    ],
    [expect.stringContaining('no such key'), { type: 'SynodWarning', code: 'application-threw' }],
  ]);

  const log = vi.fn<NodeLog>();
  const other = createEventReporter({ log }, new EventEmitter());
  other.onError(5, new Error('no such key'));
  expect(log).toHaveBeenCalledOnce();
  other.onDivergence({ in: 'answers', index: 7, isFirst: false, members: ['a1'] });
  expect(log.mock.lastCall?.[0].fields['detail']).toContain(
    'at or before index 7 returned different results (a1)',
  );
  expect(warn).toHaveBeenCalledTimes(2);
  warn.mockRestore();
});

it('without a logger, warns that a member is waiting to be added', () => {
  const warned = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
  const message = 'a3 is waiting to be added to the cluster. Run: synod member replace a3';
  warnOperator({ level: 'warn', event: 'joining', fields: {}, message });
  warnOperator({ level: 'warn', event: 'unreachable', fields: {} });
  expect(warned.mock.calls).toEqual([[message, { type: 'SynodWarning', code: 'joining' }]]);
  warned.mockRestore();
});
