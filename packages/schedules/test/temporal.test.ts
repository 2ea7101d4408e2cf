import { setTimeout as sleep } from 'node:timers/promises';
import { describe, expect, it } from 'vitest';
import { assertSchedules } from '../src/index.js';
import { silenceWarnings } from './steps.js';

silenceWarnings();

const dayMs = 86_400_000;

describe('Temporal.Now', () => {
  it.each([[[]], [['Asia/Tokyo']]])('follows the virtual clock, with the arguments %j', async (args) => {
    const realZone = Temporal.Now.timeZoneId();
    const expectTime = (ms: number): void => {
      const instant = Temporal.Instant.fromEpochMilliseconds(ms);
      const zoned = instant.toZonedDateTimeISO(args[0] ?? realZone);
      const expected = {
        instant,
        timeZoneId: realZone,
        zonedDateTimeISO: zoned,
        plainDateTimeISO: zoned.toPlainDateTime(),
        plainDateISO: zoned.toPlainDate(),
        plainTimeISO: zoned.toPlainTime(),
      };
      expect(Object.keys(expected).toSorted()).toEqual(Object.getOwnPropertyNames(Temporal.Now).toSorted());
      for (const [name, value] of Object.entries(expected))
        expect(String(Temporal.Now[name](...args)), name).toBe(String(value));
    };
    await assertSchedules(async ({ spawn, pause }) => {
      expectTime(Date.UTC(2030, 0, 1));
      await sleep(1.5 * dayMs);
      expectTime(Date.UTC(2030, 0, 2, 12));
      await Promise.all(['ada', 'bob'].map((name) => spawn(name, () => pause('payment'))));
    });
  });

  it('does not hide a race', async () => {
    const search = assertSchedules(async ({ spawn, pause }) => {
      let receipts: readonly string[] = [];
      const buy = async (): Promise<void> => {
        const earlier = receipts;
        await pause('payment');
        receipts = [...earlier, String(Temporal.Now.plainDateISO())];
      };
      await Promise.all([spawn('ada', buy), spawn('bob', buy)]);
      expect(receipts.length, 'a receipt is lost').toBe(2);
    });
    await expect(search).rejects.toThrow('a receipt is lost');
  });
});
