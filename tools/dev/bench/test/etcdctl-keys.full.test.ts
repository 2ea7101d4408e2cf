// @module-tag go
import { suiteScope } from '@synod/testing';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { findLeader, goSuffix, hasGo, startEtcdCluster, type TestCluster, waitOptions } from './cluster.js';
import { type Etcdctl, etcdctlAt, expectPrinted } from './etcdctl.js';

// The expected outputs are those of etcdctl against etcd 3.6.17. Later tests depend on the revisions of earlier ones.
describe.skipIf(!hasGo)(`etcdctl${goSuffix}`, () => {
  let members: TestCluster;
  /** Clients of the two followers. */
  let ctl: Etcdctl;
  let other: Etcdctl;
  const scope = suiteScope();
  beforeAll(async () => {
    members = await startEtcdCluster(3, { scope });
    const leader = await findLeader(members.initial);
    [ctl, other] = members.initial
      .filter((member) => member !== leader)
      .map((member) => etcdctlAt([member])) as [Etcdctl, Etcdctl];
  }, 900_000);
  afterAll(() => members?.stop());

  const grant = async (seconds: number): Promise<string> => {
    const printed = await ctl(`lease grant ${seconds}`);
    expect(printed).toMatch(new RegExp(`^lease [0-9a-f]{16} granted with TTL\\(${seconds}s\\)$`));
    return printed.slice(6, 22);
  };

  it('puts, reads and deletes keys', () =>
    expectPrinted(
      ctl,
      ['put fig 1', 'OK'],
      ['put fig1 2', 'OK'],
      ['put fig2', 'OK', '3'],
      ['put fig 4 --prev-kv', 'OK\nfig\n1'],
      ['put pear 5', 'OK'],
      ['get fig', 'fig\n4'],
      ['get none', ''],
      ['get fig --hex', '\\x66\\x69\\x67\n\\x34'],
      ['get fig --print-value-only', '4'],
      ['get fig --consistency=s', 'fig\n4'],
      ['get fig fig2', 'fig\n4\nfig1\n2'],
      ['get fig --prefix --limit=2 --order=DESCEND', 'fig2\n3\nfig1\n2'],
      ['get fig --prefix --sort-by=MODIFY --keys-only', 'fig1\n\nfig2\n\nfig'],
      ['get fig --prefix --rev=3', 'fig\n1\nfig1\n2'],
      ['get fig --prefix --min-mod-rev=4 --max-create-rev=3', 'fig\n4'],
      ['get fig --prefix --count-only -w fields', /"Count" : 3$/],
      ['get fig2 --from-key', 'fig2\n3\npear\n5'],
      [
        'get fig -w json',
        /"revision":6,.*"kvs":\[\{"key":"Zmln","create_revision":2,"mod_revision":5,"version":2,"value":"NA=="\}\],"count":1\}$/,
      ],
      ['get fig --rev=99', 'Error: etcdserver: mvcc: required revision is a future revision\n[1]'],
      ['del none', '0'],
      ['del pear --prev-kv', '1\npear\n5'],
      ['del fig1 fig2 --range', '1'],
      ['del fig2 --from-key', '1'],
      ['del fig --prefix', '1'],
    ));

  it('runs transactions', () => {
    const swap = 'value("plum") = "1"\nmod("plum") > "0"\n\nput plum 2\nget plum\n\ndel plum\n\n';
    return expectPrinted(
      ctl,
      ['txn', 'SUCCESS\n\nOK', 'create("plum") = "0"\n\nput plum 1\n\n\n'],
      ['txn', 'SUCCESS\n\nOK\n\nplum\n2', swap],
      ['txn --interactive', /\nFAILURE\n\n1$/, swap],
      ['txn', 'Error: etcdserver: duplicate key given in txn request\n[1]', '\nput plum 1\nput plum 2\n\n\n'],
    );
  });

  it('watches', async () => {
    const before = ctl.start('watch fig --rev=2 --prev-kv');
    const old = 'PUT\nfig\n1\nPUT\nfig\n1\nfig\n4\nDELETE\nfig\n4\nfig';
    await before.expectOutput(old);
    const range = ctl.start('watch fig1 fig3 --rev=9');
    const multiWatch = ctl.start('watch -i', 'watch --rev=14 fig\nwatch --rev=14 --prefix pe\n');
    const running = ctl.start('watch fig --rev=14 -- printenv ETCD_WATCH_REVISION');
    expect(await other('put fig 6')).toBe('OK');
    await before.expectOutput(`${old}\n\nPUT\nfig\n6`);
    await running.expectOutput('PUT\nfig\n6\n14');
    await multiWatch.expectOutput('PUT\nfig\n6');
    await other('put pear 7');
    await multiWatch.expectOutput('PUT\nfig\n6\nPUT\npear\n7');
    await range.expectOutput('DELETE\nfig2');
    // A progress request gets no response while a watch is catching up.
    await vi.waitFor(() => {
      multiWatch.child.stdin?.write('progress\n');
      return multiWatch.expectOutput(/\nprogress notify: 15$/, 500);
    }, waitOptions);
  });

  it('compacts', () =>
    expectPrinted(
      ctl,
      ['compaction 5 --physical', 'compacted revision 5'],
      ['get fig --rev=4', 'Error: etcdserver: mvcc: required revision has been compacted\n[1]'],
      ['get fig --rev=5', 'fig\n4'],
      [
        'watch fig --rev=4',
        /^watch was canceled \(etcdserver: mvcc: required revision has been compacted\)\n/,
      ],
    ));

  it('grants, renews and revokes leases, through any member', async () => {
    const id = await grant(3600);
    await expectPrinted(
      other,
      [`put held 1 --lease=${id}`, 'OK'],
      ['put held 2 --ignore-lease', 'OK'],
      [`put held --ignore-value --lease=${id}`, 'OK'],
      ['get held', 'held\n2'],
      [
        `lease timetolive ${id} --keys`,
        new RegExp(
          `^lease ${id} granted with TTL\\(3600s\\), remaining\\(3\\d{3}s\\), attached keys\\(\\[held\\]\\)$`,
        ),
      ],
      ['lease list', `found 1 leases\n${id}`],
      [`lease keep-alive --once ${id}`, `lease ${id} keepalived with TTL(3600)`],
    );
    await other.start(`lease keep-alive ${id}`).expectOutput(`lease ${id} keepalived with TTL(3600)`);
    await expectPrinted(
      ctl,
      [`lease revoke ${id}`, `lease ${id} revoked`],
      ['get held', ''],
      [`lease timetolive ${id}`, `lease ${id} already expired`],
      [`lease revoke ${id}`, 'Error: failed to revoke lease (etcdserver: requested lease not found)\n[1]'],
      [`put held 1 --lease=${id}`, 'Error: etcdserver: requested lease not found\n[1]'],
    );
  });

  it('lets a lease expire', async () => {
    const id = await grant(2);
    await vi.waitFor(async () => expect(await other('lease list')).toBe('found 0 leases'), waitOptions);
    expect(await other(`lease timetolive ${id}`)).toBe(`lease ${id} already expired`);
  });

  const awaitWaiter = (name: string): Promise<void> =>
    vi.waitFor(
      async () => expect(await ctl(`get ${name}/ --prefix --count-only -w fields`)).toMatch(/ 2$/),
      waitOptions,
    );

  it('grants a lock to one client at a time', async () => {
    const first = ctl.start('lock door --ttl=3600');
    await first.expectOutput(/^door\/[0-9a-f]+$/);
    const second = other.start('lock door --ttl=3600 echo inside');
    await awaitWaiter('door');
    await second.expectOutput('');
    first.child.kill('SIGINT');
    expect(await second.ended).toBe('inside');
    expect(await ctl('get door/ --prefix')).toBe('');
  });

  it('elects one leader at a time', async () => {
    const first = ctl.start('elect vote ada');
    const ada = await first.expectOutput(/^vote\/[0-9a-f]+\nada$/);
    const listening = other.start('elect --listen vote');
    await listening.expectOutput(ada);
    const second = other.start('elect vote bob');
    await awaitWaiter('vote');
    await second.expectOutput('');
    first.child.kill('SIGINT');
    expect(await first.ended).toBe(ada);
    await listening.expectOutput(`${ada}\n${await second.expectOutput(/^vote\/[0-9a-f]+\nbob$/)}`);
  });
});
