// @module-tag long
import { describe, expect, it } from "vitest";
import { haveTerraform } from "../../../support/sandbox.js";
import { conditions, table } from "./table.js";
import { canDenyFiles, createWorld } from "./world.js";

describe.each(table)("$name", { timeout: 120_000 }, (row) => {
  for (const condition of conditions) {
    const { damage, says, isSafeBecause, command = row.command, place = row.place } = row[condition];
    const outcome = isSafeBecause === undefined ? "stops" : `goes on, because ${isSafeBecause}`;

    const play = async (reference?: string) => {
      const world = await createWorld(reference);
      await row.prepare(world);
      await damage(world);
      // Only root can read a denied file.
      const content = () => (condition === "denied" && process.getuid?.() !== 0 ? "" : String(world.read(place)));
      const before = content();
      const { code, text } = await world.run(command);
      expect(code, text).toBe(isSafeBecause === undefined ? 1 : 0);
      return { text, isUntouched: content() === before && !/Creating\.\.\.|Destroying\.\.\./.test(text) };
    };

    const isSkipped = condition === "denied" && !canDenyFiles;
    const needs = isSkipped ? " (needs modes of files that bind this user)" : "";
    const title = `${condition}: ${outcome}${needs}`;
    it(title, { skip: isSkipped }, async () => {
      const { text, isUntouched } = await play();
      expect(text).toMatch(says);
      if (isSafeBecause === undefined) expect(isUntouched, text).toBe(true);
    });

    if (row.isReadByTerraform)
      it.skipIf(isSkipped || !haveTerraform)(`${condition}: Terraform does too (needs terraform)${needs}`, async () => {
        const { text } = await play("terraform");
        if (isSafeBecause !== undefined) expect(text).toMatch(says);
      });
  }
});
