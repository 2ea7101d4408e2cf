import { RuntimeError } from '@synod/runtime';
import { formatValue } from '@synod/runtime/internal';
import type { StoreSettings, StoreSize } from '../commands.js';
import type { CommandV2, RetentionReply } from '../commands-v2.js';
import { noHistoryLimit } from '../history-limit.js';
import {
  defaultSettings,
  type SettingName,
  settingNames,
  settingNoteName,
  validateSetting,
} from '../settings.js';

/** Separates the store's settings from a member's other options. @throws RuntimeError `bad-option` */
export function splitSettings<Options extends StoreSettings>(
  options: Options,
): readonly [StoreSettings, Omit<Options, SettingName>] {
  const rest = Object.entries(options).filter(([name]) => !Object.hasOwn(defaultSettings, name));
  return [readSettings(options), Object.fromEntries(rest) as Omit<Options, SettingName>];
}

function readSettings(options: StoreSettings): StoreSettings {
  const present = settingNames.filter((name) => options[name] !== undefined);
  for (const name of present) {
    const expected = validateSetting(name, options[name]);
    if (expected !== undefined)
      throw new RuntimeError('bad-option', `${name} must be ${expected}, got ${formatValue(options[name])}.`);
  }
  const conflict = present.find((name) => name === 'historyBytes' || name === 'historyRetentionSeconds');
  if (options.autoCompaction === false && conflict !== undefined)
    throw new RuntimeError(
      'bad-option',
      `${conflict} needs automatic compaction, but autoCompaction is false.`,
    );
  return Object.fromEntries(present.map((name) => [name, options[name]]));
}

/**
 * The settings that the store currently uses. The two history settings are undefined unless an operator has set them.
 */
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

/** The name of the note (a replicated metadata entry) in which a member records the configuration that it last applied. */
export function appliedConfigNoteName(id: string): string {
  return `configured ${id}`;
}

function readAppliedConfig(notes: SettingsView['notes'], id: string): StoreSettings | undefined {
  try {
    return readSettings(JSON.parse(notes.get(appliedConfigNoteName(id)) ?? '') as StoreSettings);
  } catch {
    // There is no record, or a client has overwritten it.
    return undefined;
  }
}

/**
 * The settings that this member has to apply: those that were edited since it last applied its configuration. Restarts and
 * elections therefore change nothing, even if the members' files disagree or `synod kv quota` has overridden them.
 */
export function editedSettings(configured: StoreSettings, view: SettingsView): readonly SettingName[] {
  const { id, members, notes, effective } = view;
  const record = readAppliedConfig(notes, id);
  const peerRecords = members.filter((other) => other !== id).map((other) => readAppliedConfig(notes, other));
  return settingNames.filter((name) => {
    const [value, previous] = [configured[name], record?.[name]];
    const isConfiguredOnPeer = (candidate: unknown): boolean =>
      peerRecords.some((other) => other?.[name] === candidate);
    if (value === previous || value === effective[name]) return false;
    // The last member to remove a setting from its configuration resets it, unless it has been overridden since.
    if (value === undefined) return effective[name] === previous && !isConfiguredOnPeer(previous);
    // A new member with a copy of its peers' configuration file has not edited anything.
    return record !== undefined || !isConfiguredOnPeer(value);
  });
}

/** The commands that apply the edited settings, and then record the configuration. */
export function settingsCommands(configured: StoreSettings, view: SettingsView): readonly CommandV2[] {
  const commands = editedSettings(configured, view).flatMap((name) => commandsFor(name, configured));
  const text = Object.keys(configured).length === 0 ? undefined : JSON.stringify(configured);
  const name = appliedConfigNoteName(view.id);
  return view.notes.get(name) === text ? commands : [...commands, { type: 'note', name, text }];
}

function commandsFor(name: SettingName, configured: StoreSettings): readonly CommandV2[] {
  const automatic = { type: 'quota', history: defaultSettings.historyBytes, mode: 'auto' } as const;
  if (name === 'quotaBytes') return [{ type: 'quota', bytes: configured[name] ?? defaultSettings[name] }];
  if (name === 'historyBytes')
    return [configured[name] === undefined ? automatic : { type: 'quota', history: configured[name] }];
  if (name === 'historyRetentionSeconds')
    return [{ type: 'note', name: settingNoteName(name), text: configured[name]?.toString() }];
  // These notes are never deleted: their presence stops earlier versions from opening the data, which those
  // versions would treat differently.
  const note = {
    type: 'note',
    name: settingNoteName(name),
    text: String(configured[name] ?? defaultSettings[name]),
  } as const;
  // Disabling `autoCompaction` also lifts the history limit, which would otherwise still trigger compactions.
  return configured[name] === false ? [note, { ...automatic, history: noHistoryLimit }] : [note];
}
