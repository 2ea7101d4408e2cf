import { eventOf, isCount } from '../fields.js';
import type { RecordClass, RecordViolation } from './record-class.js';

/** Times are in milliseconds on the monotonic clock of one process, so a record can be checked on its own. */
interface LeaseExpired {
  readonly action: 'LeaseExpired';
  readonly lease: number;
  /** The index of the `expire` entry. */
  readonly index: number;
  readonly ttl: number;
  /** Lower bounds. They are absent if the process had proposed nothing by then. */
  readonly grantedAt?: number;
  readonly renewedAt?: number;
  readonly expiredAt: number;
  /** Whether `renewedAt` is the time of the renewal itself, and not of an earlier proposal. */
  readonly exact: boolean;
}

/** The member that timed the lease may be another one, and NTP changes each clock's rate by up to 0.05%. */
const clockRateTolerance = 0.001;

/** How many leases are remembered, so that each is counted once although every member records it. */
const maxRemembered = 100_000;

/** The invariant `NeverEarly` of Leases.tla. */
function checkNeverEarly(record: LeaseExpired): RecordViolation | undefined {
  const { lease, ttl, grantedAt, renewedAt = grantedAt, expiredAt } = record;
  if (renewedAt === undefined || expiredAt - renewedAt >= ttl * (1 - clockRateTolerance)) return undefined;
  return {
    condition: 'NeverEarly',
    because: `the lease of session ${lease} has a TTL of ${ttl} ms, but expired at most ${expiredAt - renewedAt} ms after it was granted or last renewed`,
  };
}

/** Counts a lease as examined if some member knows the exact time of its last renewal, and as skipped otherwise. */
function createTally(): { examined: number; skipped: number; add(record: LeaseExpired): void } {
  let isExact = new Map<number, boolean>();
  let older = new Map<number, boolean>();
  let latestIndex = { older: 0, forgotten: 0, any: 0 };
  return {
    examined: 0,
    skipped: 0,
    add({ lease, index, exact }) {
      const previous = isExact.get(lease) ?? older.get(lease);
      if (previous === true || (previous === undefined && index <= latestIndex.forgotten)) return;
      if (previous === false) this.skipped -= 1;
      this[exact ? 'examined' : 'skipped'] += 1;
      isExact.set(lease, exact);
      latestIndex.any = Math.max(latestIndex.any, index);
      if (isExact.size < maxRemembered) return;
      [older, isExact] = [isExact, new Map()];
      latestIndex = { forgotten: latestIndex.older, older: latestIndex.any, any: latestIndex.any };
    },
  };
}

export const leases: RecordClass<LeaseExpired> = {
  name: 'leases',
  subject: 'the expiry of leases',
  unit: 'expired lease',
  actions: {
    LeaseExpired: eventOf(
      ['lease', 'index', 'ttl', 'grantedAt', 'renewedAt', 'expiredAt', 'exact'],
      ({ lease, index, ttl, grantedAt = 0, renewedAt, expiredAt, exact }) =>
        [lease, index, ttl, grantedAt, expiredAt].every(isCount) &&
        (renewedAt === undefined ? exact === false : isCount(renewedAt) && typeof exact === 'boolean'),
    ),
  },
  start() {
    const tally = createTally();
    let firstMember: string | undefined;
    return (member) => {
      // The report adds up the members' counts, so only one member carries them.
      firstMember ??= member;
      return {
        get examined() {
          return member === firstMember ? tally.examined : 0;
        },
        get skipped() {
          return member === firstMember ? tally.skipped : 0;
        },
        check(record) {
          tally.add(record);
          return checkNeverEarly(record);
        },
        interrupt() {},
      };
    };
  },
};
