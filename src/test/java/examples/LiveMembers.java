package examples;

import io.gossip.client.MemberFollower;
import io.gossip.client.MemberView;
import io.gossip.member.Member;
import io.gossip.member.MemberEvent;
import java.util.List;

public class LiveMembers implements MemberFollower {
  private volatile List<Member> members = List.of();

  @Override
  public void listed(MemberView view) {
    members = view.members().stream().filter(member -> member.state().present()).toList();
  }

  @Override
  public void changed(MemberEvent event, MemberView view) {
    listed(view); // The view already includes the event.
  }

  public List<String> names() {
    return members.stream().map(Member::name).sorted().toList();
  }
}
