import type { LogStatus, MemberChange } from '@synod/log';
import { InputError } from '@synod/tla';
import { thousands } from '@synod/tla/internal';
import { colours } from '../../terminal/display.js';
import { printResult } from '../../terminal/json-result.js';
import { terminalProgress } from '../../terminal/progress.js';
import { plainTable } from '../../terminal/table.js';
import { type StoreOptions, withMembers } from '../client/connect.js';
import { stateText } from '../status/text.js';
import { changeMembers, fetchMembership, waitUntilJoined } from './change.js';

// The handlers of the `synod member` subcommands. Each returns its exit code.

export function list(options: StoreOptions): Promise<0> {
  return withMembers<0>(options, async (addresses, target) => {
    const { number, identity, members, statuses } = await fetchMembership({ ...target, addresses });
    const all = Object.entries(members).toSorted(([a], [b]) => a.localeCompare(b, 'en', { numeric: true }));
    const entries = all.map(([id, member]) => ({ id, ...member, ...statusFields(statuses.get(id)) }));
    const rows = all.map(([id, { address }]) => {
      const status = statuses.get(id);
      return [id, address, stateText(status), status === undefined ? '–' : thousands(status.index)];
    });
    const table = plainTable(['member', 'address', 'state', 'index'], rows, colours(true));
    return printResult(options.json, 0, { configuration: number, identity, members: entries }, table);
  });
}

export function add(options: StoreOptions, id: string, address: string): Promise<0 | 1> {
  return change(options, { type: 'add', id, address });
}

export function replace(options: StoreOptions, id: string, address?: string): Promise<0 | 1> {
  return change(options, { type: 'replace', id, ...(address !== undefined && { address }) });
}

export function remove(options: StoreOptions, id: string): Promise<0 | 1> {
  return change(options, { type: 'remove', id });
}

export function confirm(options: StoreOptions, id: string): Promise<0 | 1> {
  return withMembers(options, async (addresses, client) => {
    const { getMemberStatuses } = await import('@synod/services');
    const { confirmMemberState } = await import('@synod/services/internal');
    const reports = await getMemberStatuses(addresses, client);
    const member = reports.find(({ status }) => status?.member === id);
    if (member === undefined)
      throw new InputError('no-member', `no reachable member is named ${id}. Run "synod member list".`);
    const reason = await confirmMemberState(member.address, client);
    if (reason !== undefined) return printResult(options.json, 1, { verdict: 'refused', reason }, reason);
    return printResult(options.json, 0, { member: id }, `The state of ${id} is confirmed.`);
  });
}

function change(options: StoreOptions, request: MemberChange): Promise<0 | 1> {
  const { json } = options;
  return withMembers(options, async (addresses, { timeout, ...target }) => {
    const result = await changeMembers({ ...target, addresses }, request, timeout);
    if ('rejection' in result)
      return printResult(json, 1, { verdict: 'refused', reason: result.rejection }, result.rejection);
    const { configuration } = result;
    const { number, members } = configuration;
    if (request.type !== 'remove') {
      const progress = terminalProgress();
      const onProgress = (status: LogStatus): void => progress(`${request.id}: ${stateText(status)}`);
      await waitUntilJoined(target, request.id, configuration, timeout, onProgress).finally(() =>
        progress.done(),
      );
    }
    const text = `The members are now ${Object.keys(members).toSorted().join(', ')}.`;
    return printResult(json, 0, { configuration: number, members }, text);
  });
}

/** A member's status for JSON output. `answers` is whether the member is reachable. */
function statusFields(status: LogStatus | undefined): object {
  if (status === undefined) return { answers: false };
  const { role, index, applied, joining } = status;
  return { answers: true, role, index, applied, ...(joining && { joining }) };
}
