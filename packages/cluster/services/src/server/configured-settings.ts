import { RuntimeError } from '@synod/runtime';
import { shown } from '@synod/runtime/internal';
import type { StoreSettings, StoreSize } from '../store/commands.js';
import type { FullCommand, RetentionReply } from '../store/full-commands.js';
import { noHistoryLimit } from '../store/history-limit.js';
import {
  defaultSettings,
  type SettingName,
  settingNames,
  settingNote,
  settingProblem,
} from '../store/store-settings.js';

/** Separates the store's settings from a member's other options. @throws RuntimeError `bad-option` */
export function splitSettings<Options extends StoreSettings>(
  options: Options,
): readonly [StoreSettings, Omit<Options, SettingName>] {
  const others = Object.entries(options).filter(([name]) => !Object.hasOwn(defaultSettings, name));
  return [readSettings(options), Object.fromEntries(others) as Omit<Options, SettingName>];
}

function readSettings(options: StoreSettings): StoreSettings {
  const given = settingNames.filter((name) => options[name] !== undefined);
  for (const name of given) {
    const problem = settingProblem(name, options[name]);
    if (problem !== undefined)
      throw new RuntimeError('bad-option', `${name} must be ${problem}, but is ${shown(options[name])}.`);
  }
  const conflict = given.find((name) => name === 'historyBytes' || name === 'historyRetentionSeconds');
  if (options.autoCompaction === false && conflict !== undefined)
    throw new RuntimeError(
      'bad-option',
      `${conflict} needs automatic compaction, but autoCompaction is false.`,
    );
  return Object.fromEntries(given.map((name) => [name, options[name]]));
}

/** The settings that the store uses now. The two for the history are undefined unless an operator has set them. */
export function effectiveSettings(
  { quota }: StoreSize,
  { settings, fixedLimit }: RetentionReply,
): StoreSettings {
  return {
    ...defaultSettings,
    historyRetentionSeconds: undefined,
    ...settings,
    quotaBytes: quota,
    historyBytes: fixedLimit,
  };
}

export interface SettingsView {
  readonly id: string;
  readonly members: readonly string[];
  readonly notes: ReadonlyMap<string, string>;
  readonly effective: StoreSettings;
}

/** The note in which a member records the configuration that it last applied. */
export function recordNote(id: string): string {
  return `configured ${id}`;
}

function recordOf(notes: SettingsView['notes'], id: string): StoreSettings | undefined {
  try {
    return readSettings(JSON.parse(notes.get(recordNote(id)) ?? '') as StoreSettings);
  } catch {
    // There is no record, or a client has overwritten it.
    return undefined;
  }
}

/**
 * The settings that this member has to apply: those that were edited since it last applied its configuration. Restarts and
 * elections therefore change nothing, even if the members' files disagree or `synod kv quota` has overridden them.
 */
export function editedSettings(own: StoreSettings, view: SettingsView): readonly SettingName[] {
  const { id, members, notes, effective } = view;
  const record = recordOf(notes, id);
  const others = members.filter((other) => other !== id).map((other) => recordOf(notes, other));
  return settingNames.filter((name) => {
    const [value, previous] = [own[name], record?.[name]];
    const isShared = (one: unknown): boolean => others.some((other) => other?.[name] === one);
    if (value === previous || value === effective[name]) return false;
    // A removed setting is reset by the last member that had it, unless it was overridden meanwhile.
    if (value === undefined) return effective[name] === previous && !isShared(previous);
    // A new member with a copy of the others' file has not edited anything.
    return record !== undefined || !isShared(value);
  });
}

/** The commands that apply the edited settings, and then record the configuration. */
export function settingsCommands(own: StoreSettings, view: SettingsView): readonly FullCommand[] {
  const commands = editedSettings(own, view).flatMap((name) => commandsFor(name, own));
  const text = Object.keys(own).length === 0 ? undefined : JSON.stringify(own);
  const name = recordNote(view.id);
  return view.notes.get(name) === text ? commands : [...commands, { type: 'note', name, text }];
}

function commandsFor(name: SettingName, own: StoreSettings): readonly FullCommand[] {
  const automatic = { type: 'quota', history: defaultSettings.historyBytes, mode: 'auto' } as const;
  if (name === 'quotaBytes') return [{ type: 'quota', bytes: own[name] ?? defaultSettings[name] }];
  if (name === 'historyBytes')
    return [own[name] === undefined ? automatic : { type: 'quota', history: own[name] }];
  if (name === 'historyRetentionSeconds')
    return [{ type: 'note', name: settingNote(name), text: own[name]?.toString() }];
  // These notes are never deleted: they keep earlier versions away from data that they would treat differently.
  const note = {
    type: 'note',
    name: settingNote(name),
    text: String(own[name] ?? defaultSettings[name]),
  } as const;
  // A fixed history limit would still compact.
  return own[name] === false ? [note, { ...automatic, history: noHistoryLimit }] : [note];
}
