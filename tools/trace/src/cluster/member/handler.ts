import type { LogStatus, MemberChange } from '@synod/log';
import { thousands } from '@synod/tla';
import { colours, terminalProgress } from '../../terminal/display.js';
import { printResult } from '../../terminal/json-frame.js';
import { plainTable } from '../../terminal/table.js';
import { type StoreOptions, withMembers } from '../client/connect.js';
import { stateText } from '../status/text.js';
import { changeMembers, joined, presentMembers } from './change.js';

/** Each command returns its exit code. */
export function list(options: StoreOptions): Promise<0> {
  return withMembers<0>(options, async (addresses, where) => {
    const { number, identity, members, statuses } = await presentMembers({ ...where, addresses });
    const all = Object.entries(members).toSorted(([one], [other]) =>
      one.localeCompare(other, 'en', { numeric: true }),
    );
    const shown = all.map(([id, place]) => ({ id, ...place, ...placeIn(statuses.get(id)) }));
    const rows = all.map(([id, { address }]) => {
      const status = statuses.get(id);
      return [id, address, stateText(status), status === undefined ? '–' : thousands(status.index)];
    });
    const table = plainTable(['member', 'address', 'state', 'commands'], rows, colours(true));
    return printResult(options.json, 0, { configuration: number, identity, members: shown }, table);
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

function change(options: StoreOptions, wanted: MemberChange): Promise<0 | 1> {
  const { json } = options;
  return withMembers(options, async (addresses, { timeout, ...where }) => {
    const result = await changeMembers({ ...where, addresses }, wanted, timeout);
    if ('refused' in result)
      return printResult(json, 1, { verdict: 'refused', reason: result.refused }, result.refused);
    const { configuration } = result;
    const { number, members } = configuration;
    if (wanted.type !== 'remove') {
      const progress = terminalProgress();
      const show = (status: LogStatus): void => progress(`${wanted.id} ${stateText(status)}`);
      await joined(where, wanted.id, configuration, timeout, show).finally(() => progress.done());
    }
    const text = `The members are ${Object.keys(members).toSorted().join(', ')} now.`;
    return printResult(json, 0, { configuration: number, members }, text);
  });
}

/** How a member is, for programs. */
function placeIn(status: LogStatus | undefined): object {
  if (status === undefined) return { answers: false };
  const { role, index, applied, joining } = status;
  return { answers: true, role, index, applied, ...(joining && { joining }) };
}
