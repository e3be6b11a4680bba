// Assigns each item of static data to the first part that can reach it, from its code or through pointers in other data.
//
// No profile is involved, because a read of missing data would give a wrong result without any error. The linker's symbols give the
// items, and its relocations give every address that refers to one; `build.rs` keeps both. Their format is in
// https://github.com/WebAssembly/tool-conventions/blob/main/Linking.md.
import { all } from "./module.mjs";
import { customSection, number, sections } from "./sections.mjs";

/** @import binaryen from "binaryen" */
/** @typedef {{address: number, bytes: Uint8Array}} Segment */
/** @typedef {{address: number, size: number, part?: number}} Item */
/** @typedef {{symbol: number, addend: number}} Relocation */

const SYMBOL_TABLE = 8;
const [DATA_SYMBOL, SECTION_SYMBOL] = [1, 3];
const [UNDEFINED, EXPLICIT_NAME, ABSOLUTE] = [0x10, 0x40, 0x200];
/** The relocations that give an address in the memory, with an addend. */
const ADDRESS_RELOCATIONS = [3, 4, 5];
/** Those that give the index of a function, a table slot, a type, a global or a table. */
const INDEX_RELOCATIONS = [0, 1, 2, 6, 7, 13, 20];
/** A shorter gap of zeros is not worth the header of a new segment. */
const MIN_GAP_BYTES = 8;

/**
 * Returns the data segments of each part, or `undefined` if the program has no relocations.
 * @param {Buffer} program
 * @param {binaryen.Module} module The program, with all its data.
 * @param {Buffer[][]} code The bodies of each part's functions.
 */
export function splitData(program, module, code) {
  const linking = customSection(program, "linking");
  if (!linking) return undefined;
  const [inCode, inData] = ["reloc.CODE", "reloc.DATA"].map((name) => readRelocations(customSection(program, name)));
  const segments = dataSegments(module);
  const memory = Buffer.alloc(Math.max(...segments.map(({ address, bytes }) => address + bytes.length)));
  for (const { address, bytes } of segments) memory.set(bytes, address);

  const symbols = readSymbols(linking, segments);
  /** @type {Map<number, Set<Item>>} An address with an addend can lie outside its item. */
  const itemsAt = new Map();
  for (const { symbol, addend } of [...inCode, ...inData]) {
    const item = symbols[symbol];
    if (item) itemsAt.set(item.address + addend, (itemsAt.get(item.address + addend) ?? new Set()).add(item));
  }

  // The symbols describe the linker's segments. If wasm-bindgen had changed those, pointers would miss their items.
  const words = new Set(all(memory.length - 3, (at) => memory.readUInt32LE(at)).filter((word) => itemsAt.has(word)));
  const isMissing = (/** @type {Relocation} */ { symbol, addend }) => symbols[symbol] && !words.has(symbols[symbol].address + addend);
  if (inData.some(isMissing)) throw new Error("its symbols do not match its data");

  // wasm-bindgen has moved the code, so any bytes that could encode such an address count as a reference.
  for (const [part, bodies] of code.entries()) {
    const addresses = bodies.flatMap((body) => numbersIn(body, itemsAt));
    for (const address of addresses) {
      for (const item of itemsAt.get(address) ?? []) {
        if (item.part !== undefined) continue;
        item.part = part;
        const end = Math.min(item.address + item.size, memory.length);
        for (let at = item.address; at + 4 <= end; at++) addresses.push(memory.readUInt32LE(at));
      }
    }
  }

  // Items can overlap, and a byte that no item claims stays in the first part.
  const partOfByte = new Int8Array(memory.length).fill(-1);
  const items = symbols.filter((item) => item !== undefined).sort((one, other) => (other.part ?? 0) - (one.part ?? 0));
  for (const { address, size, part = 0 } of items) partOfByte.fill(part, address, address + size);
  return code.map((_, part) => segmentsOfPart(memory, partOfByte, part));
}

/**
 * Returns the runs of a part's bytes. A run includes no byte that an earlier part may have changed.
 * @param {Buffer} memory
 * @param {Int8Array} partOfByte
 * @param {number} part
 * @returns {Segment[]}
 */
function segmentsOfPart(memory, partOfByte, part) {
  /** @type {{start: number, end: number}[]} */
  const runs = [];
  let canExtend = false;
  for (let at = 0; at < memory.length; at++) {
    const isOwn = Math.max(partOfByte[at], 0) === part;
    const isPadding = partOfByte[at] < 0 && memory[at] === 0;
    if (!isOwn && !isPadding) canExtend = false;
    if (!isOwn || memory[at] === 0) continue;
    const last = runs[runs.length - 1];
    if (canExtend && at - last.end < MIN_GAP_BYTES) last.end = at + 1;
    else runs.push({ start: at, end: at + 1 });
    canExtend = true;
  }
  return runs.map(({ start, end }) => ({ address: start, bytes: memory.subarray(start, end) }));
}

/**
 * Returns the LEB128 numbers that begin at any byte of `body` and are keys of `wanted`.
 * @param {Buffer} body
 * @param {Map<number, unknown>} wanted
 */
function numbersIn(body, wanted) {
  const found = [];
  for (let start = 0; start < body.length; start++) {
    let value = 0;
    for (let length = 0; length < 5; length++) {
      value |= (body[start + length] & 127) << (7 * length);
      if (body[start + length] < 128) break;
    }
    if (wanted.has(value)) found.push(value);
  }
  return found;
}

/**
 * @param {binaryen.Module} module
 * @returns {Segment[]}
 */
function dataSegments(module) {
  // Binaryen's type declarations lack these two methods.
  const { getNumDataSegments, getDataSegmentInfo } = /** @type {any} */ (module);
  return all(getNumDataSegments(), (index) => {
    const { offset, data } = getDataSegmentInfo(module.getDataSegmentByIndex(index));
    return { address: offset, bytes: new Uint8Array(data) };
  });
}

/**
 * Returns a function that reads the next LEB128 number, or that skips the next string.
 * @param {Buffer} bytes
 */
function reader(bytes) {
  let at = 0;
  const next = () => {
    const [value, end] = number(bytes, at);
    at = end;
    return value;
  };
  const nextSigned = () => {
    const start = at;
    const value = next();
    const range = 128 ** (at - start);
    return value >= range / 2 ? value - range : value;
  };
  const skipString = () => {
    const length = next();
    at += length;
  };
  return { next, nextSigned, skipString };
}

/**
 * Returns the item of each symbol that stands for static data.
 * @param {Buffer} linking
 * @param {Segment[]} segments
 * @returns {(Item | undefined)[]}
 */
function readSymbols(linking, segments) {
  // The first byte is the version.
  const table = sections(linking, 1).find(({ id }) => id === SYMBOL_TABLE);
  if (!table) throw new Error("it has no symbol table");
  const { next, skipString } = reader(table.content);
  return all(next(), () => {
    const [kind, flags] = [next(), next()];
    if (kind !== DATA_SYMBOL) {
      next();
      if (kind !== SECTION_SYMBOL && (!(flags & UNDEFINED) || flags & EXPLICIT_NAME)) skipString();
      return undefined;
    }
    skipString();
    if (flags & UNDEFINED) return undefined;
    const [segment, offset, size] = [segments[next()], next(), next()];
    // The segment of zeroed data is not in the file.
    return segment && !(flags & ABSOLUTE) ? { address: segment.address + offset, size } : undefined;
  });
}

/**
 * Returns the relocations that give an address.
 * @param {Buffer | undefined} section
 * @returns {Relocation[]}
 */
function readRelocations(section) {
  if (!section) throw new Error("it has symbols, but lacks relocations");
  const { next, nextSigned } = reader(section);
  const [, count] = [next(), next()];
  return all(count, () => {
    const [type, , symbol] = [next(), next(), next()];
    if (ADDRESS_RELOCATIONS.includes(type)) return [{ symbol, addend: nextSigned() }];
    if (INDEX_RELOCATIONS.includes(type)) return [];
    throw new Error(`it has a relocation of the unknown type ${type}`);
  }).flat();
}
