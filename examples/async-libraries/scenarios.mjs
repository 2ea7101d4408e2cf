// Each scenario uses only a library's public interface, and prescribes no order of events.
import { EventEmitter } from 'node:events';

const names = ['a', 'b', 'c'];

const work = (t, job) => async () => {
  t.log('Start', { job });
  await t.pause(`finish ${job}`);
  t.log('Finish', { job });
};

/** Three jobs, one of which is cancelled at some point. */
function limiter(t, submit, cancellation = 'Cancel') {
  const controller = new AbortController();
  for (const job of names) {
    t.spawn(`submit ${job}`, () => {
      t.log('Submit', { job });
      return submit(work(t, job), job === 'b' ? controller.signal : undefined).catch(() =>
        t.log('Reject', { job }),
      );
    });
  }
  t.spawn('cancel b', () => {
    t.log(cancellation, { job: 'b' });
    controller.abort();
  });
}

export const queue = (cancellation) => (lib) => (t) => {
  const jobs = new lib.default({ concurrency: 1 });
  limiter(t, (run, signal) => jobs.add(run, { signal }), cancellation);
};

export const bulkhead = (lib) => (t) => {
  const policy = lib.bulkhead(1, 5);
  limiter(t, (run, signal) => policy.execute(run, signal));
};

/** Three jobs, one of which has a deadline. */
export const lock = (deadline) => (lib) => (t) => {
  const keys = new lib.default();
  for (const job of names) {
    t.spawn(`submit ${job}`, () => {
      t.log('Submit', { job });
      const done = (error) => {
        if (error) for (const action of ['Cancel', 'Reject']) t.log(action, { job });
      };
      keys.acquire(
        'key',
        (release) => void work(t, job)().then(release),
        done,
        job === 'b' ? { [deadline]: 100 } : {},
      );
    });
  }
};

async function borrow(t, client, acquire, release) {
  t.log('Request', { client });
  const connection = await acquire().catch(() => t.log('Reject', { client }));
  if (!connection) return;
  const { resource } = connection;
  t.log('Grant', { client, resource });
  await t.pause(`release ${client}`);
  t.log('Release', { resource });
  release(connection);
}

/** Three clients with timeouts. The connection is a mock, and no socket is opened. */
export const pgPool =
  ({ connectFails, queryFails }) =>
  (lib) =>
  (t) => {
    let count = 0;
    class Client extends EventEmitter {
      resource = `r${++count}`;
      _queryable = true;
      connection = { stream: { destroy: () => (this.destroyed = true) } };
      async connect(callback) {
        const { resource } = this;
        t.log('Open', { resource });
        await t.pause(`connect ${resource}`);
        const ok = connectFails ? !this.destroyed && t.choose([true, false]) : true;
        t.log('Opened', { resource, ok });
        callback(ok ? undefined : new Error('refused'));
      }
      end(callback) {
        t.log('Close', { resource: this.resource });
        callback?.();
      }
    }
    const pool = new lib.default({ Client, max: 1, connectionTimeoutMillis: 100, idleTimeoutMillis: 0 });
    const release = (client) => client.release(queryFails && t.choose([false, true]));
    for (const client of names)
      t.spawn(`request ${client}`, () => borrow(t, client, () => pool.connect(), release));
  };

/** Two clients and a shutdown. */
export const genericPool = (lib) => (t) => {
  let count = 0;
  const create = async () => {
    const resource = `r${++count}`;
    t.log('Open', { resource });
    await t.pause(`connect ${resource}`);
    t.log('Opened', { resource, ok: true });
    return { resource };
  };
  const pool = lib.default.createPool(
    { create, destroy: async ({ resource }) => t.log('Close', { resource }) },
    { min: 1, max: 1 },
  );
  for (const client of ['a', 'b'])
    t.spawn(`request ${client}`, () =>
      borrow(
        t,
        client,
        () => pool.acquire(),
        (r) => pool.release(r),
      ),
    );
  t.spawn('shut down', async () => {
    await pool.drain();
    await pool.clear();
    t.log('Drained');
  });
};

export const memo =
  ({ clears }) =>
  (lib) =>
  (t) => {
    const get = lib.default(async () => {
      t.log('Compute');
      await t.pause('computed');
      return 'value';
    });
    for (const client of names)
      t.spawn(`call ${client}`, async () => t.log('Return', { v: String(await get('key')) }));
    if (clears)
      t.spawn('clear', () => {
        t.log('Clear');
        lib.pMemoizeClear(get);
      });
  };

export const unlock = (lib) => (t) => {
  const mutex = new lib.Mutex();
  for (const client of names) {
    t.spawn(`acquire ${client}`, async () => {
      t.log('Enter');
      const release = await mutex.acquire();
      await t.pause(`release ${client}`);
      t.log('Leave');
      release();
    });
  }
  t.spawn('watch', async () => {
    t.log('Watch');
    await mutex.waitForUnlock();
    t.log('Wake');
  });
};
