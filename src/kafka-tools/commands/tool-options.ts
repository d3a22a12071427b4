import { isUnsupportedOption, optionsOf, subcommandsOf, type ToolName } from './option-tables.ts';

/** Invalid arguments. The tool prints the message and does nothing else (CommandLineUtils, jopt-simple). */
export class UsageError extends Error {}

/**
 * Validates a numeric argument. A throttle may be any Java long because it is passed on as a string. Other numbers are
 * used in arithmetic and must be smaller.
 */
function isNumberFor(name: string, text: string): boolean {
  if (name !== 'throttle') return /^[+-]?\d{1,15}$/.test(text);
  return /^[+-]?\d+$/.test(text) && BigInt.asIntN(64, BigInt(text)) === BigInt(text);
}

/** The parsed options of a command line, such as `--topic shop --if-exists`. A repeated option has several values. */
export class ToolOptions {
  readonly args: readonly string[];
  /** The arguments that belong to no option. */
  readonly positionals: string[] = [];
  /** The subcommand, or an empty string for a tool that has none. */
  readonly subcommand: string;
  private readonly values = new Map<string, string[]>();

  /** Throws `UsageError` for an unknown option. */
  constructor(tool: ToolName, typed: readonly string[]) {
    const known = optionsOf(tool);
    // Kafka accepts one hyphen before a long option.
    const args = typed.map((word) => {
      const name = /^-([^=]+)/.exec(word)?.[1] ?? '';
      return Object.hasOwn(known, name) || isUnsupportedOption(tool, name) ? `-${word}` : word;
    });
    this.args = args;
    for (let i = 0; i < args.length; i++) {
      const [, name = '', inlineValue] = /^--([^=]*)(?:=(.*))?$/s.exec(args[i] ?? '') ?? [];
      if (name === '') {
        this.positionals.push(args[i] ?? '');
        continue;
      }
      const value = Object.hasOwn(known, name) ? known[name] : undefined;
      if (isUnsupportedOption(tool, name))
        throw new UsageError(`Highwater does not support --${name}. Use --help to list the supported options.`);
      if (value === undefined) throw new UsageError(`${name} is not a recognized option`);
      const list = this.values.get(name) ?? [];
      this.values.set(name, list);
      if (value === 'nothing') continue;
      if (value === 'optionalText' && inlineValue === undefined && (args[i + 1] ?? '-').startsWith('-')) continue;
      const text = inlineValue ?? args[++i];
      if (text === undefined || (inlineValue === undefined && text.startsWith('--')))
        throw new UsageError(`Option ${name} requires an argument`);
      if (value === 'number' && !isNumberFor(name, text))
        throw new UsageError(`Cannot parse argument '${text}' of option ${name}`);
      list.push(text);
      while (value === 'properties' && /^[^-].*=/.test(args[i + 1] ?? '')) list.push(args[++i] ?? '');
    }
    const subcommands = subcommandsOf(tool);
    this.subcommand = subcommands.length === 0 ? '' : (this.positionals.shift() ?? '');
    if (subcommands.length > 0 && !subcommands.includes(this.subcommand))
      throw new UsageError(`${tool} needs one of these subcommands: ${subcommands.join(', ')}`);
  }

  /** Replaces the name of each input file with its content. An argument that is JSON itself stays. */
  resolveFiles(read: (path: string) => string): void {
    for (const [name, texts] of this.values)
      if (name.endsWith('-file'))
        this.values.set(
          name,
          texts.map((text) => (text.trimStart().startsWith('{') ? text : read(text))),
        );
  }

  has(name: string): boolean {
    return this.values.has(name);
  }

  /** Returns the option names in the order they were typed. */
  names(): readonly string[] {
    return [...this.values.keys()];
  }

  all(name: string): readonly string[] {
    return this.values.get(name) ?? [];
  }

  /** Returns an option's only value, or null. Throws `UsageError` if the option is repeated. */
  one(name: string): string | null {
    const [value = null, another] = this.all(name);
    if (another !== undefined)
      throw new UsageError(`Found multiple arguments for option ${name}, but you asked for only one`);
    return value;
  }

  number(name: string): number | null {
    const text = this.one(name);
    return text === null ? null : Number(text);
  }

  /**
   * Returns the one action that was specified. Throws `UsageError` for none or several, with `listed` as the list of
   * actions in the message.
   */
  action<Action extends string>(actions: readonly Action[], listed: string): Action {
    const [action, another] = actions.filter((name) => this.has(name));
    if (action !== undefined && another === undefined) return action;
    throw new UsageError(`Command must include exactly one action: ${listed}`);
  }

  /** Throws `UsageError` if the option is combined with one of the others (CommandLineUtils.checkInvalidArgs). */
  forbid(name: string, others: readonly string[]): void {
    const other = others.find((one) => this.has(one));
    if (this.has(name) && other !== undefined)
      throw new UsageError(`Option "[${name}]" can't be used with option "[${other}]"`);
  }

  /** Throws `UsageError` unless all of these options are present. */
  require(...names: readonly string[]): void {
    for (const name of names) if (!this.has(name)) throw new UsageError(`Missing required argument "[${name}]"`);
  }
}
