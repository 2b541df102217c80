package dev.skew.training.room;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.training.room.ChannelEntry.Kind;
import dev.skew.training.room.ChannelUpdate.Indexed;
import java.util.List;
import org.junit.jupiter.api.Test;

class ChannelUpdateTest {

  private static final ChannelEntry CLAIM = new ChannelEntry("c", 0, Kind.CLAIM, "ada", "nothing");
  private static final ChannelEntry FIRST = new ChannelEntry("1", 0, Kind.CHAT, "ada", "hello");
  private static final ChannelEntry SECOND = new ChannelEntry("2", 0, Kind.CHAT, "bo", "hi");

  private static ChannelUpdate update(List<ChannelEntry> known, List<ChannelEntry> channel) {
    return ChannelUpdate.after(ChannelUpdate.whole(known).cursor(), channel);
  }

  @Test
  void aReaderGetsOnlyNewEntriesWhereverTheyAreSorted() {
    List<ChannelEntry> channel = List.of(CLAIM, FIRST, SECOND);

    ChannelUpdate update = update(List.of(FIRST), channel);

    assertThat(update.isPartial()).isTrue();
    assertThat(update.entries()).containsExactly(new Indexed(0, CLAIM), new Indexed(2, SECOND));
    assertThat(ChannelUpdate.after(update.cursor(), channel).entries()).isEmpty();
  }

  @Test
  void anErasureIsNoticedEvenIfAnotherMessageTakesItsPlace() {
    assertThat(update(List.of(FIRST), List.of(SECOND)))
        .isEqualTo(ChannelUpdate.whole(List.of(SECOND)));
  }

  @Test
  void anErasedAuthorOfAClaimIsNoticed() {
    ChannelEntry anonymous = new ChannelEntry("c", 0, Kind.CLAIM, "deleted person", "nothing");

    assertThat(update(List.of(CLAIM), List.of(anonymous)).isPartial()).isFalse();
  }
}
