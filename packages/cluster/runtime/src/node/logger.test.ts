import { afterEach, expect, it, vi } from 'vitest';
import { pinoLog, textLog } from './logger.js';

afterEach(() => vi.restoreAllMocks());

it.each([pinoLog, textLog])(
  '%o drops lines while the stderr buffer is full, and reports how many it dropped',
  async (create) => {
    const log = await create('a1', 'info');
    const lines: unknown[] = [];
    vi.spyOn(console, 'error').mockImplementation((line) => void lines.push(line));
    vi.spyOn(process.stderr, 'write').mockImplementation((line) => lines.push(line) > 0);
    const pending = vi.spyOn(process.stderr, 'writableLength', 'get').mockReturnValue(2_000_000);
    for (const level of ['debug', 'info', 'warn'] as const) log({ level, event: 'lost', fields: {} });
    pending.mockReturnValue(0);
    log({ level: 'info', event: 'kept', fields: {} });
    expect(lines).toEqual([expect.stringContaining('dropped 2 log lines'), expect.stringContaining('kept')]);
  },
);
