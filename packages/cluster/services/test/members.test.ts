import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { membersAt } from '../src/client/client-members.js';
import { encodeServiceAnswer } from '../src/server/service-wire.js';
import { type Cluster, cluster } from './memory-cluster.js';
import { passing, turn } from './memory-service.js';

const linked = ({ open }: Cluster): string[] => [...open.values()].sort();

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
});
afterEach(() => {
  vi.useRealTimers();
});

/** Lets milliseconds pass, and everything arrive. */
async function pass(time: number): Promise<void> {
  for (let at = 0; at < time; at += 10) {
    vi.advanceTimersByTime(10);
    await turn();
  }
}

describe('the connection of a client', () => {
  it('goes to the leader, whose address it was not given, although another member is paused', async () => {
    const all = cluster('a3');
    all.paused.add('a1');
    const members = membersAt(['h1', 'h2'], all.dial);
    await passing(Promise.resolve(members.link()));
    expect(linked(all)).toEqual(['a3']);
    expect([...all.called]).toEqual([]);
  });

  it('leaves no timer behind, which would keep the process alive', async () => {
    const members = membersAt(['h1'], cluster('a1').dial);
    await passing(Promise.resolve(members.link()));
    await members.close();
    expect(vi.getTimerCount()).toBe(0);
  });

  it('moves when another member leads, and lets the old one finish', async () => {
    const all = cluster('a1');
    const members = membersAt(['h1', 'h2'], all.dial);
    const before = await passing(Promise.resolve(members.link()));
    all.leader = 'a2';
    let answer = (): void => {};
    all.reading = new Promise((resolve) => {
      answer = resolve;
    });
    const late = before.ask('read');
    await pass(500);
    expect(linked(all)).toEqual(['a1', 'a2']);
    answer();
    expect(await late).toBeDefined();
    expect(linked(all)).toEqual(['a2']);
  });

  it('moves at once when its member says that another one leads', async () => {
    const all = cluster('a1');
    const members = membersAt(['h1', 'h2'], all.dial);
    await passing(Promise.resolve(members.link()));
    all.leader = 'a3';
    for (const channel of all.open.keys()) channel.onAnswer(encodeServiceAnswer({ type: 'news', id: 0 }));
    // No time passes.
    for (let turns = 0; turns < 10; turns += 1) await turn();
    expect(linked(all)).toEqual(['a3']);
  });

  it('leaves a member that says nothing, and no other that is only slow', async () => {
    const all = cluster('a1');
    const members = membersAt(['h1', 'h2'], all.dial);
    const before = await passing(Promise.resolve(members.link()));
    all.reading = new Promise(() => {});
    const unanswered = before.ask('read');
    await members.link();
    await pass(3000);
    expect(linked(all)).toEqual(['a1']);
    all.paused.add('a1');
    all.leader = 'a2';
    await pass(800);
    expect(await Promise.race([unanswered, turn().then(() => 'still waits')])).toBeUndefined();
    expect(linked(all)).toHaveLength(1);
    expect(linked(all)).not.toContain('a1');
  });

  it('keeps to a member that says nothing, as long as the others follow it; but not for ever', async () => {
    const all = cluster('a1');
    const members = membersAt(['h1', 'h2'], all.dial);
    const before = await passing(Promise.resolve(members.link()));
    // It has something large to do. Any other one would have to ask it, too.
    all.paused.add('a1');
    void before.ask('read');
    await members.link();
    await pass(1500);
    expect(linked(all)).toEqual(['a1']);
    // Perhaps only this client can't reach it.
    await pass(1500);
    expect(linked(all)).not.toContain('a1');
    expect(linked(all)).toHaveLength(1);
  });

  it('calls its only member anew when nothing comes over the old connection', async () => {
    const all = cluster('a1');
    for (const member of ['a2', 'a3']) all.gone.add(member);
    const members = membersAt(['h1'], all.dial);
    const before = await passing(Promise.resolve(members.link()));
    const [dead] = all.open.keys();
    if (dead !== undefined) dead.send = () => {};
    const unanswered = before.ask('read');
    await members.link();
    await pass(800);
    expect(await Promise.race([unanswered, turn().then(() => 'still waits')])).toBeUndefined();
    expect(await (await members.link()).ask('read')).toBeDefined();
  });

  it('stays with a member that speaks again before another one is found', async () => {
    const all = cluster('a1');
    const until: { speaks?: () => void; called?: () => void } = {};
    all.reading = new Promise((resolve) => {
      until.speaks = resolve;
    });
    const called = new Promise<void>((resolve) => {
      until.called = resolve;
    });
    const members = membersAt(['h1'], async (address) => {
      if (address !== 'h1') await called;
      return all.dial(address);
    });
    const before = await passing(Promise.resolve(members.link()));
    all.paused.add('a1');
    const late = before.ask('read');
    await members.link();
    await pass(800);
    all.paused.clear();
    until.speaks?.();
    expect(await late).toBeDefined();
    until.called?.();
    await pass(400);
    expect(linked(all)).toEqual(['a1']);
  });

  it.each([
    ['leaves members ever more slowly, where none says anything of a long answer', 0, [2, 4]],
    ['stays with a member of whose answer more and more comes', 1000, [0, 0]],
  ])('%s', async (_, narrow, [least = 0, most = 0]) => {
    const all = cluster('a1');
    const members = membersAt(['h1', 'h2'], all.dial);
    all.narrow = narrow;
    const isOver = { is: false };
    let left = 0;
    const read = async (): Promise<void> => {
      for (; !isOver.is; left += 1) await (await members.link()).ask('read');
    };
    void read();
    await pass(9000);
    expect(left).toBeGreaterThanOrEqual(least);
    expect(left).toBeLessThanOrEqual(most);
    isOver.is = true;
    await members.close();
  });

  it('takes any member while nobody leads, and moves to the leader when there is one', async () => {
    const all = cluster(undefined);
    all.paused.add('a1');
    const members = membersAt(['h1', 'h2'], all.dial);
    await passing(Promise.resolve(members.link()));
    expect(linked(all)).toEqual(['a2']);
    all.leader = 'a3';
    await members.link();
    await pass(500);
    expect(linked(all)).toEqual(['a3']);
  });

  it('asks elsewhere what the old member does not answer', async () => {
    const all = cluster('a1');
    const members = membersAt(['h1', 'h2'], all.dial);
    const before = await passing(Promise.resolve(members.link()));
    all.leader = 'a2';
    all.reading = new Promise(() => {});
    const unanswered = before.ask('read');
    await pass(2500);
    expect(linked(all)).toEqual(['a2']);
    expect(await unanswered).toBeUndefined();
  });

  it('leaves a member that is cut off, however long nobody led before', async () => {
    const all = cluster(undefined);
    all.cutOff.add('a1');
    const members = membersAt(['h1'], all.dial);
    const first = await passing(Promise.resolve(members.link()));
    all.reading = new Promise(() => {});
    void first.ask('read');
    await pass(20_000);
    all.leader = 'a3';
    await pass(1500);
    expect(linked(all)).toEqual(['a3']);
  });

  it('finds another member when its own is killed', async () => {
    const all = cluster('a1');
    const members = membersAt(['h1'], all.dial);
    const first = await passing(Promise.resolve(members.link()));
    const unanswered = first.ask('read');
    all.gone.add('a1');
    all.leader = 'a2';
    for (const channel of all.open.keys()) void channel.close();
    expect(await unanswered).toBeUndefined();
    await passing(Promise.resolve(members.link()));
    expect(linked(all)).toEqual(['a2']);
  });

  it.each([1, 2, 3, 4, 5, 6])(
    'stays closed when that comes %i turns after it began to look for the leader',
    async (turns) => {
      const all = cluster('a1');
      const members = membersAt(['h1', 'h2'], all.dial);
      await passing(Promise.resolve(members.link()));
      all.leader = 'a2';
      await members.link();
      vi.advanceTimersByTime(1000);
      for (let at = 0; at < turns; at += 1) await turn();
      await members.close();
      await pass(100);
      expect(linked(all)).toEqual([]);
    },
  );

  it('never goes to a new cluster that has taken the place of its own', async () => {
    const all = cluster('a1');
    for (const member of ['a1', 'a2', 'a3']) all.identities.set(member, 'old');
    const members = membersAt(['h1'], all.dial);
    await passing(Promise.resolve(members.link()));
    // The others are lost, and a1 was restored.
    all.identities.set('a1', 'new');
    all.gone.add('a2').add('a3');
    for (const channel of all.open.keys()) void channel.close();
    await expect(passing(Promise.resolve(members.link()))).rejects.toMatchObject({ code: 'new-cluster' });
    expect(linked(all)).toEqual([]);
    // The others come back, and nobody has told them: nothing of the two is mixed.
    all.gone.clear();
    all.leader = 'a2';
    await expect(members.link()).rejects.toMatchObject({ code: 'new-cluster' });
    all.cutOff.add('a1');
    const { successor } = members;
    await expect(passing(Promise.resolve(successor?.link()))).resolves.toMatchObject({ isOpen: true });
    expect(linked(all)).toEqual(['a1']);
  });

  it('does not take a member for a new cluster that has no leader', async () => {
    const all = cluster('a1');
    for (const member of ['a1', 'a2', 'a3']) all.identities.set(member, 'old');
    const members = membersAt(['h1'], all.dial);
    await passing(Promise.resolve(members.link()));
    // The disk of a1 was replaced, and it has not heard of the others.
    all.identities.set('a1', 'its own');
    all.cutOff.add('a1');
    all.gone.add('a2').add('a3');
    for (const channel of all.open.keys()) void channel.close();
    await expect(passing(Promise.resolve(members.link()))).rejects.toThrow('nobody listens at h2');
    all.gone.clear();
    all.leader = 'a2';
    await passing(Promise.resolve(members.link()));
    expect(linked(all)).toEqual(['a2']);
  });

  it('says where nobody answers', async () => {
    const all = cluster('a1');
    for (const member of ['a1', 'a2', 'a3']) all.gone.add(member);
    await expect(membersAt(['h1'], all.dial).link()).rejects.toThrow('nobody listens at h1');
  });
});
