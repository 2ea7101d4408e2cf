import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { formatLogLine, textLog } from '@synod/runtime/internal';
import { afterEach, expect, it, vi } from 'vitest';
import { root } from '../../../test/synod.js';

afterEach(() => vi.restoreAllMocks());

/** The events that a store member can log, each with the source text that follows it. */
const events = ['runtime', 'log', 'services'].flatMap((name) => {
  const dir = join(root, 'packages/cluster', name, 'src');
  const files = readdirSync(dir, { recursive: true, encoding: 'utf8' });
  return files
    .filter((file) => file.endsWith('.ts') && !file.endsWith('.test.ts'))
    .flatMap((file) => {
      const text = readFileSync(join(dir, file), 'utf8');
      return Array.from(text.matchAll(/event: '([\w-]+)'/g), ({ 1: event = '', index }) => ({
        event,
        source: text.slice(index, text.indexOf('}', text.indexOf('fields', index)) + 30),
      }));
    });
});

it('every log event has a readable message', () => {
  expect(events.length).toBeGreaterThan(20);
  const detail = 'the reason';
  const fields = { node: 'a2', detail, reason: 'reason', leader: 'a2', ballot: 3 };
  const withoutMessage = events
    .filter(({ source }) => !/\bmessage\b/.test(source))
    .map(({ event }) => event)
    .filter((event) => formatLogLine('a1', { level: 'info', event, fields }).includes(`: ${event}`));
  expect(withoutMessage).toEqual([]);
});

it('a text log line has the time, the level and the message', () => {
  const lines: unknown[] = [];
  vi.spyOn(console, 'error').mockImplementation((line) => void lines.push(line));
  const log = textLog('a1', 'warn');
  log({ level: 'info', event: 'leader', fields: { leader: 'a2', ballot: 3 } });
  const fields = { node: 'a3', remote: 'h:7501', reason: 'ECONNREFUSED', detail: 'refused', times: 4 };
  log({ level: 'warn', event: 'unreachable', fields });
  log({ level: 'error', event: 'news', fields: { index: 7 } });
  expect(lines.map((line) => String(line).replace(/^[\d-]{10} [\d:]{8} {2}/, ''))).toEqual([
    'warning: a1 cannot reach a3 at h:7501: refused (4 times so far)',
    'error: a1: news, index 7',
  ]);
});
