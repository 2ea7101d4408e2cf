import { expect, it, onTestFinished, vi } from 'vitest';
import { terminalProgress } from './progress.js';

it('a log gets a plain line every minute, and none from a short command', () => {
  vi.useFakeTimers({ toFake: ['performance'] });
  onTestFinished(() => void vi.useRealTimers());
  const lines: string[] = [];
  const stream = { isTTY: false, write: (line: string) => lines.push(line) };
  const progress = terminalProgress(stream as unknown as NodeJS.WriteStream);
  for (let second = 1; second <= 120; second++) {
    vi.advanceTimersByTime(1000);
    progress(`${second} states`);
  }
  progress.done();
  expect(lines).toEqual([
    'synod: progress after 50 s: 50 states\n',
    'synod: progress after 100 s: 100 states\n',
  ]);
});
